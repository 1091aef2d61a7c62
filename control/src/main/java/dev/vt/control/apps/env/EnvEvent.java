package dev.vt.control.apps.env;

import org.jspecify.annotations.Nullable;

/** What happened to an environment (state.md §3); {@code guarded} is the payload's {@code protected}. */
sealed interface EnvEvent {
    record Created(String name, boolean guarded) implements EnvEvent {}

    /**
     * Null means unchanged; at least one is not.
     *
     * @param logDays how long nodes keep lines
     */
    record Updated(
            @Nullable String name,
            @Nullable Boolean guarded,
            @Nullable Integer logDays) implements EnvEvent {}

    /** Whether nodes take values of secrets out of its lines from now on (LG16). */
    record LogRedactionSet(boolean on) implements EnvEvent {}

    record Deleted() implements EnvEvent {}
}
