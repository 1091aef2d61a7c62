package dev.vt.control.compute.exec;

import java.util.List;

/** The events of an exec session. */
sealed interface ExecEvent {
    /**
     * A session was authorized.
     *
     * @param command redacted; empty for a port forward
     * @param ports the ports that may be forwarded; empty for a command
     * @param reason the user's justification, redacted; empty if none was given
     */
    record Granted(
            String instanceId, List<String> command, boolean tty, String expiresAt, List<Integer> ports, String reason)
            implements ExecEvent {
        public Granted {
            command = List.copyOf(command);
            ports = List.copyOf(ports);
        }
    }

    /**
     * A client connected.
     *
     * @param sourceNet the client's network, /24 or /48
     * @param serverId the server that relays the session; empty in older events, where it is always the leader
     */
    record Connected(String sourceNet, String serverId) implements ExecEvent {}

    record Ended(ExecEnd end) implements ExecEvent {}
}
