package dev.vt.eventlog.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The content of {@code postmaster.pid} in a data directory: line 1 is the server's process id, and line 4 its port.
 */
record PostmasterPid(long pid, int port) {
    private static final String FILE = "postmaster.pid";
    private static final int STATUS_LINE = 7;

    /** Returns the server that is running in this data directory; empty if the file is absent, stale or incomplete. */
    static Optional<PostmasterPid> ofLiving(Path data) {
        List<String> lines = read(data);
        PostmasterPid found = new PostmasterPid(number(lines, 0), number(lines, 3));
        return found.port() > 0 && ClusterProcesses.runsIn(found.pid(), data) ? Optional.of(found) : Optional.empty();
    }

    /**
     * Removes what a killed server left and PostgreSQL would refuse to start with: busy backends, and a file that is
     * incomplete or names a zombie or an unrelated process. The caller must hold the lock of the home.
     */
    static void clearStale(Path data) throws IOException {
        // The id is negative if an operator runs PostgreSQL in single-user mode.
        if (!ClusterProcesses.runsIn(Math.abs(number(read(data), 0)), data)) {
            ClusterProcesses.killAll(data);
            Files.deleteIfExists(data.resolve(FILE));
        }
    }

    /** Returns whether the server does not accept connections yet, as while it replays its WAL after a crash. */
    static boolean isStarting(Path data) {
        List<String> lines = read(data);
        return lines.size() > STATUS_LINE && lines.get(STATUS_LINE).strip().equals("starting");
    }

    boolean runs(Path program) throws IOException {
        try {
            return Files.isSameFile(Path.of("/proc", Long.toString(pid), "exe"), program);
        } catch (NoSuchFileException | AccessDeniedException exited) {
            return false;
        }
    }

    private static List<String> read(Path data) {
        try {
            return Files.readAllLines(data.resolve(FILE), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new PostgresException("could not read " + FILE + " in " + data, e);
        }
    }

    /** Returns 0 if the line is missing or damaged. */
    private static int number(List<String> lines, int index) {
        String line = index < lines.size() ? lines.get(index).strip() : "";
        return line.matches("-?[0-9]{1,9}") ? Integer.parseInt(line) : 0;
    }
}
