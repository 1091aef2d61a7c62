package dev.vt.control.compute.exec;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.time.Instant;

/** Decides the events or the refusal for an exec session command. Pure. */
final class ExecDecider {
    private ExecDecider() {}

    static Decision<ExecEvent> decide(ExecState state, ExecCommand command) {
        return switch (command) {
            case ExecCommand.Grant(ExecEvent.Granted granted) ->
                state instanceof ExecState.Absent
                        ? Decision.accept(granted)
                        : Decision.refuse(ErrorCode.INVALID_STATE, "the session already exists");
            case ExecCommand.Connect(String sourceNet, String serverId, Instant now) ->
                state instanceof ExecState.Granted(Instant expiresAt) && now.isBefore(expiresAt)
                        ? Decision.accept(new ExecEvent.Connected(sourceNet, serverId))
                        : Decision.refuse(ErrorCode.TOKEN_INVALID, "the grant was already used or has expired");
            case ExecCommand.Resume(String sourceNet, String serverId, Instant expiresAt, Instant now) ->
                state instanceof ExecState.Connected && now.isBefore(expiresAt)
                        ? Decision.accept(new ExecEvent.Connected(sourceNet, serverId))
                        : Decision.refuse(ErrorCode.TOKEN_INVALID, "the session has ended, or the token has expired");
            case ExecCommand.End(ExecEnd end) ->
                switch (state) {
                    case ExecState.Absent() -> Decision.refuse(ErrorCode.NOT_FOUND, "the session does not exist");
                    case ExecState.Granted granted -> Decision.accept(new ExecEvent.Ended(end));
                    case ExecState.Connected() -> Decision.accept(new ExecEvent.Ended(end));
                    case ExecState.Ended() -> Decision.unchanged();
                };
        };
    }
}
