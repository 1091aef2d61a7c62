package dev.vt.control.compute.exec;

import java.time.Instant;

/** The state of an exec session that {@link ExecDecider} works on. */
sealed interface ExecState {
    record Absent() implements ExecState {}

    record Granted(Instant expiresAt) implements ExecState {}

    record Connected() implements ExecState {}

    record Ended() implements ExecState {}
}
