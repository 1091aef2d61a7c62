package dev.vt.eventlog;

import java.util.Map;

/** The outcome of appending a batch. */
public sealed interface AppendResult {
    /** Committed. {@code first} and {@code last} are event ids, both the current head if the batch had no event. */
    record Applied(long first, long last) implements AppendResult {}

    /**
     * The batch was deterministically rejected, and nothing changed.
     *
     * @param index the index of the failed precondition
     * @param kind its kind in lower case: {@code seq}, {@code alive}, {@code claim}, {@code row}, {@code quota} …
     * @param facts for example {@code scope}, {@code key}, {@code head}; the values are strings and {@code Long}s
     */
    record Rejected(int index, String kind, Map<String, Object> facts) implements AppendResult {
        public Rejected {
            facts = Map.copyOf(facts);
        }
    }

    /** The append timed out or the leader was lost. Append the same batch again to learn the outcome. */
    record Unknown(String reason) implements AppendResult {}
}
