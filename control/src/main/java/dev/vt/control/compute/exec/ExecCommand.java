package dev.vt.control.compute.exec;

import java.time.Instant;

/** What may be asked of an exec session. */
sealed interface ExecCommand {
    record Grant(ExecEvent.Granted granted) implements ExecCommand {}

    /**
     * @param serverId that relays it
     * @param now decides whether the grant has expired
     */
    record Connect(String sourceNet, String serverId, Instant now) implements ExecCommand {}

    /**
     * Another connection to a session that lost its client (EX10).
     *
     * @param expiresAt of the token that it came with
     */
    record Resume(String sourceNet, String serverId, Instant expiresAt, Instant now) implements ExecCommand {}

    record End(ExecEnd end) implements ExecCommand {}
}
