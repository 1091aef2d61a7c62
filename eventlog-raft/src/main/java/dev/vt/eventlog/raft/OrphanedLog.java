package dev.vt.eventlog.raft;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.store.EngineContext;
import dev.vt.eventlog.store.LogEngine;
import dev.vt.eventlog.store.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The Raft log of a stopped server whose group has permanently lost its quorum. Starting it applies all entries that
 * the database lacks, including those not known to be committed: a majority may have had them, and no other server is
 * left to confirm it. Nothing can be appended. Used by one thread.
 */
public final class OrphanedLog implements LogEngine {
    private static final SizeInBytes MAX_ENTRY = SizeInBytes.valueOf("32MB");

    private final EngineContext context;
    private final Path directory;
    private long next;
    private int applied;

    private OrphanedLog(EngineContext context, Path directory) {
        this.context = context;
        this.directory = directory;
    }

    /**
     * @param directory as in {@link RaftOptions}; a missing directory is an empty log
     * @param made receives the engine
     */
    public static Factory factory(Path directory, Consumer<OrphanedLog> made) {
        return context -> {
            OrphanedLog log = new OrphanedLog(context, directory);
            made.accept(log);
            return log;
        };
    }

    /** Returns the number of entries that the database lacked. */
    public int applied() {
        return applied;
    }

    @Override
    public void start() {
        try (Handle handle = context.connect()) {
            long position = LogPosition.read(handle).map(LogPosition::index).orElse(-1L);
            next = -1;
            for (LogSegmentPath segment : segments()) {
                LogSegment.readSegmentFile(
                        segment.getPath().toFile(),
                        segment.getStartEnd(),
                        MAX_ENTRY,
                        CorruptionPolicy.WARN_AND_RETURN,
                        null,
                        entry -> read(handle, entry, position));
            }
        } catch (IOException e) {
            throw new RaftLogException("could not read the Raft log in " + directory, e);
        }
    }

    private List<LogSegmentPath> segments() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory, 3)) {
            return files.filter(file -> file.getNameCount() > 1
                            && file.getName(file.getNameCount() - 2).endsWith("current"))
                    .map(LogSegmentPath::matchLogSegment)
                    .filter(Objects::nonNull)
                    .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                    .toList();
        }
    }

    private void read(Handle handle, LogEntryProto entry, long position) {
        if (next < 0 ? entry.getIndex() > position + 1 : entry.getIndex() != next) {
            throw new RaftLogException(
                    "the Raft log in " + directory + " has no entry " + Math.max(next, position + 1), null);
        }
        next = entry.getIndex() + 1;
        if (entry.getIndex() <= position || !entry.hasStateMachineLogEntry()) {
            return;
        }
        context.groups().apply(handle, LogStateMachine.committed(entry, null).parts());
        ApplyHaltedException halted = halted();
        if (halted != null) {
            throw new ApplyHaltedException("entry " + entry.getIndex() + " of the Raft log cannot be applied", halted);
        }
        applied++;
    }

    @Override
    public AppendResult append(Batch batch) {
        return new AppendResult.Unknown("the Raft group of this log is lost");
    }

    @Override
    public @Nullable ApplyHaltedException halted() {
        return context.groups().halted();
    }

    @Override
    public boolean leads() {
        return false;
    }

    @Override
    public boolean awaitLeadership(Duration timeout) {
        return false;
    }

    @Override
    public int waiting() {
        return 0;
    }

    @Override
    public void close() {
        // Nothing runs.
    }
}
