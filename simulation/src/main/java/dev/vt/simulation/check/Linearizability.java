package dev.vt.simulation.check;

import dev.vt.simulation.history.Call;
import dev.vt.simulation.history.Operation;
import dev.vt.simulation.history.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the history of one register is linearizable: some order of its calls explains every response, and a call
 * that returned before another was sent comes first. Pure.
 *
 * <p>The search is that of Wing and Gong (1993) with Lowe's (2017) memoization. Calls are taken in the order in which
 * they were sent, each as soon as the state allows; when a response cannot be explained, the search backtracks. A call
 * of unknown outcome has no response to explain, so it may be taken anywhere or not at all. Refused calls have no
 * effect and are omitted, so a read of their value is a violation.
 */
public final class Linearizability {
    /** The result of a check. */
    public sealed interface Result {
        /** The history is linearizable. */
        record Holds() implements Result {}

        /**
         * The history is not linearizable.
         *
         * @param core a minimal set of calls that shows the violation
         */
        record Broken(List<Operation> core) implements Result {
            public Broken {
                core = List.copyOf(core);
            }
        }

        /** The search reached its step limit without a result. */
        record Undecided(long steps) implements Result {}
    }

    static final long MAX_STEPS = 1_000_000;

    private Linearizability() {}

    /** The state of a register. A fresh one has version 1 and an empty value. */
    record State(int version, String value) {
        static final State FRESH = new State(1, "");

        /** Returns the state after the call, or null if the call could not have had its outcome. */
        @Nullable
        State after(Operation operation) {
            return switch (operation.call()) {
                case Call.Read read -> equals(seen(operation)) ? this : null;
                case Call.CompareAndSet set -> {
                    State next = new State(version + 1, set.value());
                    boolean possible = set.expected() == version;
                    yield possible && (operation.outcome() instanceof Outcome.Unknown || next.equals(seen(operation)))
                            ? next
                            : null;
                }
                case Call.Add add -> throw new IllegalArgumentException("not about a register: " + operation);
            };
        }

        private static @Nullable State seen(Operation operation) {
            return operation.outcome() instanceof Outcome.Seen(int version, String value)
                    ? new State(version, value)
                    : null;
        }
    }

    /** @param history the history of one register that started fresh */
    public static Result check(List<Operation> history) {
        List<Operation> relevant = history.stream()
                .filter(Linearizability::matters)
                .flatMap(Linearizability::writeAndAnswer)
                .toList();
        Result result = search(relevant, MAX_STEPS);
        return result instanceof Result.Broken ? new Result.Broken(Shrinking.core(relevant)) : result;
    }

    /**
     * The response to a write shows the register at the time of the response. If others have written by then, it is
     * split into two calls: the write, and a later read.
     */
    private static Stream<Operation> writeAndAnswer(Operation operation) {
        if (operation.call() instanceof Call.CompareAndSet(String key, int expected, String value)
                && operation.outcome() instanceof Outcome.Seen(int version, String shown)
                && version > expected + 1) {
            return Stream.of(
                    with(operation, operation.call(), new Outcome.Seen(expected + 1, value)),
                    with(
                            operation,
                            new Call.Read(key, Call.Consistency.LINEARIZABLE),
                            new Outcome.Seen(version, shown)));
        }
        return Stream.of(operation);
    }

    private static Operation with(Operation of, Call call, Outcome outcome) {
        return new Operation(of.client(), of.server(), call, of.invoked(), of.returned(), outcome);
    }

    private static boolean matters(Operation operation) {
        return switch (operation.outcome()) {
            case Outcome.Seen seen -> true;
            case Outcome.Unknown unknown -> operation.call() instanceof Call.CompareAndSet;
            case Outcome.Refused refused -> false;
            case Outcome.Added added -> throw new IllegalArgumentException("not about a register: " + operation);
        };
    }

    /** Runs the search. The core of a broken result is the whole history. */
    static Result search(List<Operation> history, long maxSteps) {
        Timeline timeline = Timeline.of(history);
        BitSet taken = new BitSet(history.size());
        Set<Tried> tried = new HashSet<>();
        Deque<Choice> choices = new ArrayDeque<>();
        State state = State.FRESH;
        int due = timeline.due();
        Timeline.@Nullable Moment moment = timeline.first();
        for (long steps = 0; due > 0; steps++) {
            if (steps >= maxSteps) {
                return new Result.Undecided(steps);
            }
            if (moment != null && moment.isCall()) {
                State next = state.after(moment.operation());
                if (next != null && remember(tried, taken, moment.index(), next)) {
                    choices.push(new Choice(moment, state));
                    state = next;
                    due -= moment.answer() == null ? 0 : 1;
                    moment.lift();
                    moment = timeline.first();
                } else {
                    moment = moment.next();
                }
                continue;
            }
            // The calls so far cannot explain the next response, or nothing is left to try: backtrack.
            if (choices.isEmpty()) {
                return new Result.Broken(history);
            }
            Choice last = choices.pop();
            state = last.before();
            taken.clear(last.moment().index());
            last.moment().unlift();
            due += last.moment().answer() == null ? 0 : 1;
            moment = last.moment().next();
        }
        return new Result.Holds();
    }

    /**
     * A backtracking point.
     *
     * @param before the state before the call
     */
    private record Choice(Timeline.Moment moment, State before) {}

    private record Tried(BitSet taken, State state) {}

    /** Marks the call as taken, unless the same calls have led to the same state before. */
    private static boolean remember(Set<Tried> tried, BitSet taken, int index, State next) {
        taken.set(index);
        if (tried.add(new Tried((BitSet) taken.clone(), next))) {
            return true;
        }
        taken.clear(index);
        return false;
    }

    /** Checks all registers of a history. */
    public static List<Violation> violations(List<Operation> history) {
        List<Violation> out = new ArrayList<>();
        Histories.byKey(history, Linearizability::ofRegister).forEach((key, operations) -> {
            switch (check(operations)) {
                case Result.Holds holds -> {}
                case Result.Broken(List<Operation> core) ->
                    out.add(Violation.of("not linearizable", "register " + key, core));
                case Result.Undecided(long steps) ->
                    out.add(Violation.of("not decided", "register " + key + " after " + steps + " steps", List.of()));
            }
        });
        return out;
    }

    private static boolean ofRegister(Operation operation) {
        return switch (operation.call()) {
            case Call.Read read -> read.consistency() == Call.Consistency.LINEARIZABLE;
            case Call.CompareAndSet set -> true;
            case Call.Add add -> false;
        };
    }
}
