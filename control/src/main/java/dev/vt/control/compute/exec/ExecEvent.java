package dev.vt.control.compute.exec;

import java.util.List;

/** What happened to an exec session (state.md §3). */
sealed interface ExecEvent {
    /**
     * @param command redacted (§5); empty for connections to ports
     * @param ports that connections may go to; empty for a command
     * @param reason as given, redacted too; empty if none was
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
     * @param sourceNet the client's network, /24 or /48
     * @param serverId that relays it; empty in events of the time when only the leader did
     */
    record Connected(String sourceNet, String serverId) implements ExecEvent {}

    record Ended(ExecEnd end) implements ExecEvent {}
}
