package dev.vt.control.compute.exec;

import java.time.Instant;

/** The commands of an exec session. */
sealed interface ExecCommand {
    record Grant(ExecEvent.Granted granted) implements ExecCommand {}

    /**
     * A client redeems the grant.
     *
     * @param serverId the server that relays the session
     * @param now decides whether the grant has expired
     */
    record Connect(String sourceNet, String serverId, Instant now) implements ExecCommand {}

    /**
     * A client reconnects to a session after losing its connection.
     *
     * @param expiresAt the expiry of the resume token
     */
    record Resume(String sourceNet, String serverId, Instant expiresAt, Instant now) implements ExecCommand {}

    record End(ExecEnd end) implements ExecCommand {}
}
