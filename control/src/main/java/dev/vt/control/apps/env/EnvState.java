package dev.vt.control.apps.env;

/** What an environment is, by its events. */
sealed interface EnvState {
    record Absent() implements EnvState {}

    record Live(String name, boolean guarded, int logDays, boolean logRedaction) implements EnvState {}

    record Gone() implements EnvState {}
}
