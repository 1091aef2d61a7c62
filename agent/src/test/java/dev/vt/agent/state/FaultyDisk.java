package dev.vt.agent.state;

import dev.vt.images.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Injects faults into the writes of one agent's state. Thread-safe; different agents may each have one concurrently.
 */
public final class FaultyDisk implements AutoCloseable {
    private static final Map<Path, FaultyDisk> DISKS = new ConcurrentHashMap<>();

    static {
        StateFiles.disk = new StateFiles.Disk() {
            @Override
            public void write(Path file, byte[] content) throws IOException {
                at(file, new Change(file, Kind.WRITE, () -> REAL.write(file, content)));
            }

            @Override
            public void publish(Path finished, Path target) throws IOException {
                at(target, new Change(target, Kind.PUBLISH, () -> REAL.publish(finished, target)));
            }

            @Override
            public void delete(Path file) throws IOException {
                // Deleting a missing file is not a change.
                Act act = () -> REAL.delete(file);
                if (Files.exists(file)) {
                    at(file, new Change(file, Kind.DELETE, act));
                } else {
                    act.run();
                }
            }
        };
    }

    /** The fault to inject into one change. */
    public enum Fault {
        /** The change fails with a full disk or an I/O error and has no effect. */
        REFUSED,
        /** The change takes effect but reports an error, because the directory could not be synced. */
        REFUSED_BUT_DONE,
        /** The agent is killed while writing the temporary file. */
        KILLED_BEFORE,
        /** The agent is killed before it learns that the change is done. */
        KILLED_AFTER,
        /** The agent is killed, and only the first half of the file reaches the disk despite fsync. */
        TORN;

        public boolean kills() {
            return this != REFUSED && this != REFUSED_BUT_DONE;
        }
    }

    private enum Kind {
        WRITE,
        PUBLISH,
        DELETE
    }

    private interface Act {
        void run() throws IOException;
    }

    private record Change(Path file, Kind kind, Act act) {}

    private static void at(Path file, Change change) throws IOException {
        for (Map.Entry<Path, FaultyDisk> disk : DISKS.entrySet()) {
            if (file.startsWith(disk.getKey())) {
                disk.getValue().change(change);
                return;
            }
        }
        change.act().run();
    }

    private final List<Path> roots;
    private final List<String> changes = new ArrayList<>();
    private int good = Integer.MAX_VALUE;
    private int bad;
    private Fault fault = Fault.REFUSED;
    private boolean failed;
    private volatile boolean dead;

    private FaultyDisk(List<Path> roots) {
        this.roots = roots;
    }

    public static FaultyDisk below(Path... roots) {
        FaultyDisk disk = new FaultyDisk(List.of(roots));
        disk.roots.forEach(root -> DISKS.put(root, disk));
        return disk;
    }

    /** Lets {@code after} changes succeed, fails the {@code next} ones, then recovers. */
    public synchronized void failFor(int next, int after) {
        good = after;
        bad = next;
        fault = Fault.REFUSED;
    }

    /** Fails only change number {@code n}, counted from 1. */
    public synchronized void failAt(int n, Fault how) {
        good = n - 1 - changes.size();
        bad = 1;
        fault = how;
    }

    /** Fails change number {@code n}, counted from now. */
    public synchronized void failNext(int n, Fault how) {
        failAt(changes.size() + n, how);
    }

    /** Returns the directory and name of each file changed so far. */
    public synchronized List<String> changes() {
        return List.copyOf(changes);
    }

    public synchronized boolean hasFailed() {
        return failed;
    }

    /** Returns whether the agent was killed. Its further changes have no effect. */
    public boolean isDead() {
        return dead;
    }

    /** Simulates killing the agent. */
    public void kill() {
        dead = true;
    }

    /** Prepares for the next agent. The previous one must have stopped. */
    public void revive() {
        dead = false;
    }

    private synchronized void change(Change change) throws IOException {
        if (dead) {
            throw new IOException("this agent is dead");
        }
        changes.add(
                change.file().getParent().getFileName() + "/" + change.file().getFileName());
        if (good-- > 0 || bad-- <= 0) {
            change.act().run();
            return;
        }
        failed = true;
        try {
            goWrong(change);
        } finally {
            // Set this last, because the next agent may start as soon as it is visible.
            dead = fault.kills();
        }
        throw new IOException(changes.size() % 2 == 0 ? "No space left on device" : "Input/output error");
    }

    private void goWrong(Change change) throws IOException {
        switch (fault) {
            case REFUSED -> {}
            case REFUSED_BUT_DONE, KILLED_AFTER -> change.act().run();
            case KILLED_BEFORE -> {
                if (change.kind() == Kind.WRITE) {
                    Files.writeString(change.file().resolveSibling(DurableFiles.TEMPORARY + "cut"), "{\"half");
                }
            }
            case TORN -> {
                change.act().run();
                if (change.kind() == Kind.WRITE && !isMemory(change.file())) {
                    try (FileChannel file = FileChannel.open(change.file(), StandardOpenOption.WRITE)) {
                        file.truncate(file.size() / 2);
                    }
                }
            }
        }
    }

    /** Secrets files are on a tmpfs, where files cannot be torn. */
    private static boolean isMemory(Path file) throws IOException {
        return Files.getFileStore(file).type().equals("tmpfs");
    }

    @Override
    public void close() {
        roots.forEach(DISKS::remove);
    }
}
