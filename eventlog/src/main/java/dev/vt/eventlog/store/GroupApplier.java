package dev.vt.eventlog.store;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.ChangeListener;
import dev.vt.eventlog.LogMetrics;
import dev.vt.eventlog.ViewWrites;
import dev.vt.eventlog.apply.BatchApplier;
import dev.vt.eventlog.apply.BatchGroup;
import dev.vt.eventlog.apply.PreparedBatch;
import dev.vt.eventlog.apply.RoundTrip;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies groups of batches, one transaction each, and reports their results. Direct mode and Raft mode share it. Used
 * by the apply thread; any thread may call {@link #halted}.
 */
public final class GroupApplier {
    private static final Logger log = LoggerFactory.getLogger(GroupApplier.class);

    /** A batch and the callbacks for its result. */
    public interface Entry {
        PreparedBatch batch();

        /**
         * The Raft position to store with the group. Null in direct mode, and for a batch that is not the last of its
         * Raft entry.
         */
        @Nullable
        LogPosition position();

        /** Called once the batch's transaction has committed. */
        void applied(AppendResult answer);

        /** Called if this batch halted the log. */
        void failed(RuntimeException cause);
    }

    private final BatchApplier applier;
    private final HeadSignal signal;
    private final LogMetrics metrics;
    private final ChangeListener changes;
    private final Step.Probe probe;
    private volatile @Nullable ApplyHaltedException halted;
    private volatile @Nullable DigestTaker digests;

    GroupApplier(BatchApplier applier, HeadSignal signal, EventStore.Config config, Step.Probe probe) {
        this.applier = applier;
        this.signal = signal;
        this.metrics = config.metrics();
        this.changes = config.changes();
        this.probe = probe;
    }

    /** Returns why apply has halted; null if it has not. */
    public @Nullable ApplyHaltedException halted() {
        return halted;
    }

    /** Makes commits end at the taker's boundaries. Call it before the first group. */
    void takeDigests(DigestTaker taker) {
        digests = taker;
    }

    /** Halts apply permanently. */
    public void halt(ApplyHaltedException cause) {
        if (halted == null) {
            halted = cause;
        }
    }

    /**
     * Commits the group as one transaction, or as several if it crosses a digest boundary. If a batch cannot be
     * applied, the batches before it are still committed, the log halts, and those after it get no result.
     *
     * @throws RuntimeException on a transient failure; some entries may have been committed and notified
     */
    public void apply(Handle handle, List<? extends Entry> group) {
        DigestTaker taker = digests;
        List<? extends Entry> left = group;
        while (!left.isEmpty() && halted == null) {
            int size = taker == null
                    ? left.size()
                    : taker.upTo(signal.head(), left.stream().map(Entry::batch).toList());
            applyTogether(handle, left.subList(0, size));
            left = left.subList(size, left.size());
        }
    }

    private void applyTogether(Handle handle, List<? extends Entry> group) {
        try {
            commit(handle, group);
        } catch (RuntimeException e) {
            if (Failures.isTransient(e)) {
                throw e;
            }
            // Retry batch by batch and without buffering, so that the error names the event that halts the log.
            ViewWrites.unbuffered(handle, () -> separately(handle, group));
        } catch (Error e) {
            halt(new ApplyHaltedException("the apply thread died", e));
            throw e;
        }
    }

    private void commit(Handle handle, List<? extends Entry> group) {
        long start = System.nanoTime();
        probe.reached(Step.GROUP_TAKEN);
        List<PreparedBatch> batches = group.stream().map(Entry::batch).toList();
        LogPosition position = group.getLast().position();
        List<AppendResult> answers;
        try {
            answers = handle.inTransaction(tx -> {
                RoundTrip end = new RoundTrip();
                if (position != null) {
                    position.store(end);
                }
                List<AppendResult> out = applier.apply(tx, batches, end);
                probe.reached(Step.APPLIED);
                return out;
            });
        } finally {
            // Notify after a failure too: a commit that was not acknowledged may have succeeded.
            batches.forEach(prepared -> changes.changed(prepared.batch()));
        }
        AppendResult.Applied newest = committed(Duration.ofNanos(System.nanoTime() - start), answers);
        for (int i = 0; i < answers.size(); i++) {
            group.get(i).applied(answers.get(i));
        }
        DigestTaker taker = digests;
        if (taker != null && newest != null) {
            taker.applied(newest.first(), newest.last());
        }
    }

    /** Notifies the readers of the log, and returns the result that has the latest event. */
    private AppendResult.@Nullable Applied committed(Duration took, List<AppendResult> answers) {
        probe.reached(Step.COMMITTED);
        metrics.committed(took, answers.size());
        AppendResult.Applied newest = null;
        for (AppendResult answer : answers) {
            if (answer instanceof AppendResult.Applied applied) {
                newest = applied;
            }
        }
        if (newest != null) {
            signal.raise(newest.last());
        }
        return newest;
    }

    /**
     * Whether these batches may share a commit with earlier and later ones, which is not so if one reaches a digest
     * boundary.
     *
     * @param head the last event before them
     */
    public boolean mayShareCommit(long head, List<PreparedBatch> batches) {
        DigestTaker taker = digests;
        return taker == null || !taker.reachesBoundary(head, batches);
    }

    /** Starts a transaction to which batches are added incrementally. It owns the handle until it ends. */
    public OpenGroup begin(Handle handle) {
        return new OpenGroup(handle);
    }

    /**
     * A group whose results may be reported before it commits. The caller must guarantee that its batches will be
     * applied, in this transaction or a later one. Unlike {@link #apply}, it does not handle failures: the caller must
     * roll it back and apply the committed entries again.
     */
    public final class OpenGroup {
        private final Handle handle;
        private final BatchGroup group;
        private final List<PreparedBatch> batches = new ArrayList<>();
        private final List<AppendResult> answers = new ArrayList<>();
        private long nanos;

        private OpenGroup(Handle handle) {
            this.handle = handle;
            handle.begin();
            this.group = applier.open(handle);
        }

        /** Applies more batches. */
        public List<AppendResult> add(List<PreparedBatch> more) {
            long start = System.nanoTime();
            probe.reached(Step.GROUP_TAKEN);
            List<AppendResult> outcome = group.add(more);
            batches.addAll(more);
            answers.addAll(outcome);
            nanos += System.nanoTime() - start;
            return outcome;
        }

        public int size() {
            return batches.size();
        }

        /** Returns the latest event id, from this group or an earlier one. */
        public long eventId() {
            return batches.isEmpty() ? signal.head() : group.eventId();
        }

        /** @param position the position of the Raft entry that contains the last batch */
        public void commit(LogPosition position) {
            long start = System.nanoTime();
            RoundTrip end = new RoundTrip();
            position.store(end);
            group.write(end);
            probe.reached(Step.APPLIED);
            try {
                handle.commit();
            } finally {
                batches.forEach(prepared -> changes.changed(prepared.batch()));
            }
            committed(Duration.ofNanos(nanos + System.nanoTime() - start), answers);
        }

        /** Rolls the group back. */
        public void undo() {
            handle.rollback();
        }
    }

    private void separately(Handle handle, List<? extends Entry> group) {
        for (int i = 0; i < group.size(); i++) {
            try {
                commit(handle, group.subList(i, i + 1));
            } catch (RuntimeException e) {
                if (Failures.isTransient(e)) {
                    throw e;
                }
                String batchId = group.get(i).batch().batch().batchId();
                halt(
                        e instanceof ApplyHaltedException known
                                ? known
                                : new ApplyHaltedException("apply failed on batch " + batchId, e));
                log.error("apply halted batch={}", batchId, e);
                group.get(i).failed(e);
                return;
            }
        }
    }
}
