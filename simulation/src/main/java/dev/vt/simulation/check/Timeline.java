package dev.vt.simulation.check;

import dev.vt.simulation.history.Operation;
import dev.vt.simulation.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A linked list of calls and responses in time order, from which a call and its response can be removed and restored.
 * Not thread-safe.
 */
final class Timeline {
    private final Moment head;
    private final int due;

    private Timeline(Moment head, int due) {
        this.head = head;
        this.due = due;
    }

    /** Builds the timeline. A call of unknown outcome has no response. */
    static Timeline of(List<Operation> operations) {
        List<Moment> moments = new ArrayList<>();
        int due = 0;
        for (int index = 0; index < operations.size(); index++) {
            Operation operation = operations.get(index);
            Moment call = new Moment(operation, index, operation.invoked(), true);
            moments.add(call);
            if (!(operation.outcome() instanceof Outcome.Unknown)) {
                call.answer = new Moment(operation, index, operation.returned(), false);
                moments.add(call.answer);
                due++;
            }
        }
        // At equal times calls come first, so that the operations count as overlapping.
        moments.sort(Comparator.comparingLong((Moment moment) -> moment.time).thenComparing(moment -> !moment.call));
        Moment head = new Moment(null, -1, Long.MIN_VALUE, false);
        Moment last = head;
        for (Moment moment : moments) {
            last.next = moment;
            moment.previous = last;
            last = moment;
        }
        return new Timeline(head, due);
    }

    /** Returns the number of responses to explain. */
    int due() {
        return due;
    }

    @Nullable
    Moment first() {
        return head.next;
    }

    /** The moment at which a call was sent or its response arrived. */
    static final class Moment {
        private final @Nullable Operation operation;
        private final int index;
        private final long time;
        private final boolean call;
        private @Nullable Moment answer;
        private @Nullable Moment previous;
        private @Nullable Moment next;

        private Moment(@Nullable Operation operation, int index, long time, boolean call) {
            this.operation = operation;
            this.index = index;
            this.time = time;
            this.call = call;
        }

        boolean isCall() {
            return call;
        }

        Operation operation() {
            if (operation == null) {
                throw new IllegalStateException("the list head has no operation");
            }
            return operation;
        }

        int index() {
            return index;
        }

        @Nullable
        Moment answer() {
            return answer;
        }

        @Nullable
        Moment next() {
            return next;
        }

        /** Unlinks the call and its response. They keep their own links, for {@link #unlift}. */
        void lift() {
            unlink();
            if (answer != null) {
                answer.unlink();
            }
        }

        /** Undoes the last {@link #lift}. */
        void unlift() {
            if (answer != null) {
                answer.link();
            }
            link();
        }

        private void unlink() {
            if (previous != null) {
                previous.next = next;
            }
            if (next != null) {
                next.previous = previous;
            }
        }

        private void link() {
            if (previous != null) {
                previous.next = this;
            }
            if (next != null) {
                next.previous = this;
            }
        }
    }
}
