package dev.vt.simulation.team;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Removes steps from a failing sequence: first large parts, then smaller ones. */
final class Shortener {
    private Shortener() {}

    /**
     * @param attempt runs a sequence; if it still fails, returns the steps that had an effect
     * @param hasTime whether another attempt may start
     */
    static <T> List<T> shorten(List<T> failing, Function<List<T>, Optional<List<T>>> attempt, BooleanSupplier hasTime) {
        List<T> shortest = failing;
        for (int size = failing.size() / 2; size > 0; size = Math.min(size, shortest.size()) / 2) {
            // From the end, because the early steps create what the later ones use. The last step shows the failure.
            for (int end = shortest.size() - 1;
                    end > 0 && hasTime.getAsBoolean();
                    end = Math.min(end - size, shortest.size() - 1)) {
                List<T> candidate = new ArrayList<>(shortest);
                candidate.subList(Math.max(0, end - size), end).clear();
                shortest = attempt.apply(candidate).orElse(shortest);
            }
        }
        return shortest;
    }
}
