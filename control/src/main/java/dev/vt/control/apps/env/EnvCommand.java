package dev.vt.control.apps.env;

import org.jspecify.annotations.Nullable;

/** What may be asked of an environment; names are already checked for their form. */
sealed interface EnvCommand {
    record Create(String name, boolean guarded) implements EnvCommand {}

    /** Null leaves a field as it is. */
    record Update(
            @Nullable String name,
            @Nullable Boolean guarded,
            @Nullable Integer logDays) implements EnvCommand {}

    /** @param on whether values of secrets are taken out of its lines */
    record SetLogRedaction(boolean on) implements EnvCommand {}

    record Delete() implements EnvCommand {}
}
