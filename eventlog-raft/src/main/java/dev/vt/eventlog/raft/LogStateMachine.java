package dev.vt.eventlog.raft;

import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.store.EngineContext;
import dev.vt.eventlog.store.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Ratis state machine. It passes entries to {@link EntryApplier}, records snapshots as marks in the database, and
 * reports leadership changes. Ratis calls it from several threads; entries come from one, in order.
 */
final class LogStateMachine extends BaseStateMachine {
    private static final Logger log = LoggerFactory.getLogger(LogStateMachine.class);
    private static final long SNAPSHOT_SECONDS = 60;

    /** Callbacks that run on Ratis threads and must not block. */
    interface Events {
        /** Everything up to the start of this server's term has been handed to apply. */
        void leaderReady();

        void notLeader();

        /** The log has grown enough since the last snapshot to take another. */
        void snapshotDue();

        /** Writing the Raft log or the vote has failed. The server must be restarted. */
        void logFailed(Throwable cause);
    }

    private final EngineContext context;
    private final EntryApplier applier;
    private final SnapshotTransport transport;
    private final long snapshotBytes;
    private final Events events;
    private final AtomicLong bytesSinceSnapshot = new AtomicLong();
    private volatile @Nullable DatabaseMark mark;
    private volatile TermIndex seen = TermIndex.INITIAL_VALUE;
    /** The position of the last entry with batches; null before the first. */
    private volatile @Nullable LogPosition previous;

    LogStateMachine(
            EngineContext context,
            EntryApplier applier,
            SnapshotTransport transport,
            long snapshotBytes,
            Events events) {
        this.snapshotBytes = snapshotBytes;
        this.context = context;
        this.applier = applier;
        this.transport = transport;
        this.events = events;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            super.initialize(server, groupId, storage);
                            VoteFile.install(storage, events::logFailed);
                            LogPosition applied = applier.applied();
                            TornWrites.discard(
                                    storage.getStorageDir().getCurrentDir().toPath(),
                                    applied == null ? RaftLog.INVALID_LOG_INDEX : applied.index());
                            moveTo(applied);
                        },
                        IOException.class);
    }

    private void moveTo(@Nullable LogPosition position) {
        previous = position;
        if (position != null) {
            TermIndex index = TermIndex.valueOf(position.term(), position.index());
            mark = new DatabaseMark(index);
            seen = index;
        }
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() {
        moveTo(applier.applied());
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        // Other servers can reach the port, but only batches that this server prepared may enter the log.
        if (!(request.getMessage() instanceof Proposal proposal)) {
            throw new IOException("appends come from this server only");
        }
        return TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setLogData(proposal.getContent())
                .setStateMachineContext(proposal)
                .build();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        RaftProtos.LogEntryProto entry = transaction.getLogEntry();
        Proposal own = transaction.getStateMachineContext() instanceof Proposal proposal ? proposal : null;
        LogPosition position = new LogPosition(entry.getTerm(), entry.getIndex());
        CommittedEntry committed;
        try {
            committed = committed(entry, own);
        } catch (UnreadableEntryException e) {
            applier.halt(
                    new ApplyHaltedException("entry " + entry.getIndex() + " of the Raft log: " + e.getMessage(), e));
            seen = TermIndex.valueOf(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
        if (own != null && own.commit(position, previous)) {
            applier.acknowledge(own);
        }
        previous = position;
        seen = TermIndex.valueOf(entry.getTerm(), entry.getIndex());
        applier.add(committed);
        long bytes = bytesSinceSnapshot.addAndGet(
                entry.getStateMachineLogEntry().getLogData().size());
        if (bytes > snapshotBytes && bytesSinceSnapshot.compareAndSet(bytes, 0)) {
            events.snapshotDue();
        }
        // Ratis need not wait for apply: snapshots and reads are queued behind this entry.
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /** @throws UnreadableEntryException if the entry's format is unknown */
    static CommittedEntry committed(RaftProtos.LogEntryProto entry, @Nullable Proposal own) {
        return new CommittedEntry(
                new LogPosition(entry.getTerm(), entry.getIndex()),
                own == null
                        ? EntryCodec.read(
                                entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())
                        : own.submissions().stream().map(Submission::batch).toList(),
                own);
    }

    /** Returns the position of the last entry passed to apply, or of the last internal entry that Ratis reported. */
    @Override
    public TermIndex getLastAppliedTermIndex() {
        return seen;
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        TermIndex position = TermIndex.valueOf(term, index);
        if (position.compareTo(seen) > 0) {
            seen = position;
        }
    }

    /** Completes a read once everything committed before it has been applied on this server. */
    @Override
    public CompletableFuture<Message> query(Message request) {
        return applier.marker().thenApply(reached -> Message.EMPTY);
    }

    /** The state is already in the database; it only has to be flushed to disk before the log is purged. */
    @Override
    public long takeSnapshot() throws IOException {
        bytesSinceSnapshot.set(0);
        try {
            Optional<LogPosition> durable = applier.task(handle -> handle.inTransaction(tx -> {
                        tx.execute("SET LOCAL synchronous_commit = on");
                        tx.execute("UPDATE log.log_head SET raft_index = raft_index");
                        return LogPosition.read(tx);
                    }))
                    .get(SNAPSHOT_SECONDS, TimeUnit.SECONDS);
            if (durable.isEmpty()) {
                return RaftLog.INVALID_LOG_INDEX;
            }
            LogPosition position = durable.get();
            mark = new DatabaseMark(TermIndex.valueOf(position.term(), position.index()));
            return position.index();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while flushing the database", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("could not flush the database", e);
        }
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return mark;
    }

    /** Called if this server is new or needs entries that the leader has purged. */
    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
            RaftProtos.RoleInfoProto role, TermIndex firstInLog) {
        String leader = role.getFollowerInfo().getLeaderInfo().getId().getId().toStringUtf8();
        log.info("requesting a snapshot leader={} first={}", leader, firstInLog);
        return applier.task(handle -> install(leader));
    }

    private @Nullable TermIndex install(String leader) {
        try (InputStream in = transport.fetch(leader, context.installer().request())) {
            return context.installer()
                    .install(in)
                    .map(position -> TermIndex.valueOf(position.term(), position.index()))
                    .orElse(null);
        } catch (IOException e) {
            throw new SnapshotTransferException("could not fetch a snapshot from " + leader, e);
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        if (!member.getPeerId().equals(leader)) {
            events.notLeader();
        }
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        events.notLeader();
    }

    @Override
    public void notifyLeaderReady() {
        events.leaderReady();
    }

    @Override
    public void notifyLogFailed(Throwable cause, RaftProtos.@Nullable LogEntryProto entry) {
        events.logFailed(cause);
    }
}
