package dev.vt.eventlog.raft;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.apply.PreparedBatch;
import dev.vt.eventlog.store.GroupApplier;
import dev.vt.eventlog.store.LogPosition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies this server's proposals speculatively while Raft replicates them, in a transaction that commits only after
 * they do. Their results are therefore known as soon as a majority has them, and many entries share a commit. If the
 * log turns out differently (this server lost leadership, or another entry came in between), the transaction is rolled
 * back and the committed entries are applied normally. Used only by the apply thread. ADR 61 explains why an early
 * result equals the one that apply computes.
 */
final class SpeculativeApplier {
    private static final Logger log = LoggerFactory.getLogger(SpeculativeApplier.class);
    /** The maximum number of batches per transaction. */
    private static final int MAX_BATCHES = 1024;
    /** The longest that readers of the log wait for an event while entries arrive continuously. */
    private static final Duration MAX_OPEN_TIME = Duration.ofMillis(25);
    /** When no entry is in flight, how long a commit waits for another. */
    private static final Duration PAUSE = Duration.ofMillis(1);
    /** A leader that has lost its majority must not hold a transaction open for long. */
    private static final Duration MAX_IN_FLIGHT_TIME = Duration.ofSeconds(1);

    /** The operations that the apply thread provides. */
    interface Applier {
        Handle connected();

        void disconnect();

        @Nullable
        LogPosition applied();

        /** Reports that the database contains everything up to this position. */
        void wrote(LogPosition position);

        /** Applies entries normally, retrying until they are applied or the log halts. */
        void apply(List<CommittedEntry> entries);

        /** Reports the proposal's results, which are now certain. */
        void acknowledge(Proposal proposal);
    }

    private final GroupApplier groups;
    private final Applier applier;
    /** Proposals that have not been applied speculatively yet, in log order. */
    private final Deque<Proposal> coming = new ArrayDeque<>();
    /** The entries of the open transaction: those that Raft has committed, followed by those in flight. */
    private final List<CommittedEntry> committed = new ArrayList<>();

    private final Deque<Proposal> inFlight = new ArrayDeque<>();
    private GroupApplier.@Nullable OpenGroup open;
    private @Nullable LogPosition base;
    private @Nullable Proposal newest;
    private long since;
    /** A proposal that must be applied normally. Later proposals wait for it. */
    private @Nullable Proposal alone;

    private boolean ending;

    SpeculativeApplier(GroupApplier groups, Applier applier) {
        this.groups = groups;
        this.applier = applier;
    }

    boolean isOpen() {
        return open != null;
    }

    /** How long the apply thread may wait for work before it calls {@link #pause}. */
    Duration idleTimeout() {
        return inFlight.isEmpty() ? PAUSE : MAX_IN_FLIGHT_TIME.dividedBy(10);
    }

    /** Reports that this server has appended a proposal to its log. */
    void announce(Proposal proposal) {
        if (!proposal.isTaken()) {
            coming.add(proposal);
        }
    }

    /** Applies as many announced proposals speculatively as possible. */
    void advance() {
        if (!inFlight.isEmpty() && openFor(MAX_IN_FLIGHT_TIME)) {
            undo();
            alone = coming.peek();
        }
        while (groups.halted() == null && !ending && !coming.isEmpty() && coming.peek() != alone) {
            GroupApplier.OpenGroup current = open;
            if (current != null && (current.size() >= MAX_BATCHES || openFor(MAX_OPEN_TIME))) {
                end();
                continue;
            }
            Proposal next = coming.remove();
            List<PreparedBatch> batches =
                    next.submissions().stream().map(Submission::batch).toList();
            try {
                if (current == null) {
                    current = groups.begin(applier.connected());
                    open = current;
                    base = applier.applied();
                    newest = null;
                    since = System.nanoTime();
                }
                if (!groups.mayShareCommit(current.eventId(), batches)) {
                    leaveAlone(next);
                    end();
                    return;
                }
                speculate(next, current.add(batches));
            } catch (RuntimeException e) {
                log.debug("speculative apply failed, the entry will be applied after its commit", e);
                leaveAlone(next);
                undo();
                return;
            }
        }
    }

    private boolean openFor(Duration limit) {
        return System.nanoTime() - since >= limit.toNanos();
    }

    private void leaveAlone(Proposal proposal) {
        alone = proposal;
        coming.addFirst(proposal);
    }

    private void speculate(Proposal proposal, List<AppendResult> answers) {
        Proposal behind = newest;
        newest = proposal;
        inFlight.add(proposal);
        if (proposal.speculate(behind, base, answers)) {
            applier.acknowledge(proposal);
        }
    }

    /**
     * Processes the next committed entry.
     *
     * @return false if the caller must apply it normally; no transaction is open then
     */
    boolean take(CommittedEntry entry) {
        Proposal own = entry.own();
        if (own != null) {
            own.take();
            if (inFlight.peek() == own && own.holds()) {
                committed.add(entry);
                inFlight.remove();
                if (ending && inFlight.isEmpty()) {
                    commit();
                }
                return true;
            }
        }
        if (inFlight.isEmpty()) {
            commit();
        } else {
            undo();
        }
        passOver(own);
        return false;
    }

    /**
     * Drops the proposals that should have preceded this entry and were lost; all of them if the entry is another
     * server's.
     */
    private void passOver(@Nullable Proposal entry) {
        while (!coming.isEmpty()) {
            Proposal passed = coming.remove();
            if (passed == alone) {
                alone = null;
            }
            if (passed == entry) {
                return;
            }
        }
    }

    /** Called when no work has arrived for {@link #idleTimeout}. */
    void pause() {
        if (inFlight.isEmpty()) {
            commit();
        }
    }

    /** Commits as soon as Raft has committed all open entries, and accepts no more until then. */
    void end() {
        ending = true;
        if (inFlight.isEmpty()) {
            commit();
        }
    }

    /** Abandons the proposals in flight, which may never be committed. */
    void forget() {
        if (inFlight.isEmpty()) {
            commit();
        } else {
            undo();
        }
        passOver(null);
    }

    private void commit() {
        GroupApplier.OpenGroup current = open;
        if (current == null) {
            ending = false;
            return;
        }
        if (committed.isEmpty()) {
            undo();
            return;
        }
        LogPosition last = committed.getLast().position();
        try {
            current.commit(last);
        } catch (RuntimeException e) {
            log.warn("a commit failed, applying its entries again entries={}", committed.size(), e);
            // The new connection will show whether the commit succeeded.
            applier.disconnect();
            applyNormally();
            return;
        }
        close();
        committed.clear();
        applier.wrote(last);
    }

    private void undo() {
        GroupApplier.OpenGroup current = open;
        if (current != null) {
            try {
                current.undo();
            } catch (RuntimeException e) {
                log.debug("cannot roll back a transaction", e);
                applier.disconnect();
            }
        }
        while (!inFlight.isEmpty()) {
            coming.addFirst(inFlight.removeLast());
        }
        applyNormally();
    }

    private void applyNormally() {
        close();
        List<CommittedEntry> again = List.copyOf(committed);
        committed.clear();
        if (!again.isEmpty()) {
            applier.apply(again);
        }
    }

    private void close() {
        open = null;
        newest = null;
        ending = false;
    }
}
