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
 * Applies entries of this server while they are on their way to a majority, in a transaction that is committed only when they are:
 * so their answers are known when the majority has them, and many entries share a commit. Should the log come out otherwise (this
 * server no longer leads, another's entry came between), the transaction is undone, and what the log has is applied by the book.
 * Used by the apply thread alone. ADR 61 says why an answer given early is the one that apply gives.
 */
final class Foretelling {
    private static final Logger log = LoggerFactory.getLogger(Foretelling.class);
    /** Enough to share a commit. */
    private static final int MAX_BATCHES = 1024;
    /** Whoever follows the log hears of an event this much later at the most, if entries come without a pause. */
    private static final Duration OPEN_AT_MOST = Duration.ofMillis(25);
    /** With nothing under way, a commit waits so long for one more entry. */
    private static final Duration PAUSE = Duration.ofMillis(1);
    /** A leader that has lost its majority must not hold a transaction open for long. */
    private static final Duration UNDER_WAY_AT_MOST = Duration.ofSeconds(1);

    /** The apply thread's means. */
    interface Applier {
        Handle connected();

        void disconnect();

        @Nullable
        LogPosition applied();

        /** The database holds everything up to this place. */
        void wrote(LogPosition position);

        /** By the book: until it is done, or the log has halted. */
        void apply(List<CommittedEntry> entries);

        /** The proposal's answers are certain. */
        void tell(Proposal proposal);
    }

    private final GroupApplier groups;
    private final Applier applier;
    /** Proposed and not looked at, in the log's order. */
    private final Deque<Proposal> coming = new ArrayDeque<>();
    /** In the open transaction: first those that are committed, then those that are not. */
    private final List<CommittedEntry> committed = new ArrayList<>();

    private final Deque<Proposal> underWay = new ArrayDeque<>();
    private GroupApplier.@Nullable Growing open;
    private @Nullable LogPosition base;
    private @Nullable Proposal newest;
    private long since;
    /** Is to be applied by the book, and those behind it wait for that. */
    private @Nullable Proposal alone;

    private boolean ending;

    Foretelling(GroupApplier groups, Applier applier) {
        this.groups = groups;
        this.applier = applier;
    }

    boolean isOpen() {
        return open != null;
    }

    /** How long the apply thread may wait for work before it calls {@link #pause}. */
    Duration patience() {
        return underWay.isEmpty() ? PAUSE : UNDER_WAY_AT_MOST.dividedBy(10);
    }

    /** This server has it in its log. */
    void announce(Proposal proposal) {
        if (!proposal.isTaken()) {
            coming.add(proposal);
        }
    }

    /** Looks at what is coming as far as it can be foretold. */
    void advance() {
        if (!underWay.isEmpty() && openFor(UNDER_WAY_AT_MOST)) {
            undo();
            alone = coming.peek();
        }
        while (groups.halted() == null && !ending && !coming.isEmpty() && coming.peek() != alone) {
            GroupApplier.Growing current = open;
            if (current != null && (current.size() >= MAX_BATCHES || openFor(OPEN_AT_MOST))) {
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
                foretell(next, current.add(batches));
            } catch (RuntimeException e) {
                log.debug("an entry is applied when it is committed", e);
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

    private void foretell(Proposal proposal, List<AppendResult> answers) {
        Proposal behind = newest;
        newest = proposal;
        underWay.add(proposal);
        if (proposal.foretell(behind, base, answers)) {
            applier.tell(proposal);
        }
    }

    /**
     * The next entry of the log.
     *
     * @return false if it is to be applied by the book; nothing is open then
     */
    boolean take(CommittedEntry entry) {
        Proposal own = entry.own();
        if (own != null) {
            own.take();
            if (underWay.peek() == own && own.holds()) {
                committed.add(entry);
                underWay.remove();
                if (ending && underWay.isEmpty()) {
                    commit();
                }
                return true;
            }
        }
        if (underWay.isEmpty()) {
            commit();
        } else {
            undo();
        }
        passOver(own);
        return false;
    }

    /** What was to come before this entry and did not is lost; all of it if the entry is another server's. */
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

    /** Nothing has come for as long as {@link #patience} says. */
    void pause() {
        if (underWay.isEmpty()) {
            commit();
        }
    }

    /** Commits as soon as all that is open is in the log; takes nothing more before. */
    void end() {
        ending = true;
        if (underWay.isEmpty()) {
            commit();
        }
    }

    /** What is under way may never be committed. */
    void forget() {
        if (underWay.isEmpty()) {
            commit();
        } else {
            undo();
        }
        passOver(null);
    }

    private void commit() {
        GroupApplier.Growing current = open;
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
            log.warn("a commit failed, its entries are applied again entries={}", committed.size(), e);
            // Whether it was made or not, the new connection will tell.
            applier.disconnect();
            byTheBook();
            return;
        }
        close();
        committed.clear();
        applier.wrote(last);
    }

    private void undo() {
        GroupApplier.Growing current = open;
        if (current != null) {
            try {
                current.undo();
            } catch (RuntimeException e) {
                log.debug("a transaction was not rolled back", e);
                applier.disconnect();
            }
        }
        while (!underWay.isEmpty()) {
            coming.addFirst(underWay.removeLast());
        }
        byTheBook();
    }

    private void byTheBook() {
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
