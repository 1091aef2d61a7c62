package dev.vt.control.compute.exec;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.util.List;

/** The events of an exec session. */
sealed interface ExecEvent {
    EventCodec<ExecEvent> CODEC = EventCodec.of(ExecEvent.class, "exec_session");

    /**
     * A session was authorized.
     *
     * @param command redacted; empty for a port forward
     * @param ports the ports that may be forwarded; empty for a command
     * @param reason the user's justification, redacted; empty if none was given
     */
    @EventType("exec_session.granted")
    record Granted(
            @Text(max = 64) String instanceId,
            @Size(max = 64) List<@Text(max = 8192) String> command,
            boolean tty,
            @Text(max = 40) String expiresAt,
            @OmitEmpty @Size(max = 16) List<@Range(min = 1, max = 65535) Integer> ports,
            @OmitEmpty @Text(max = 8192) String reason)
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
    @EventType("exec_session.connected")
    record Connected(
            @Text(max = 64) String sourceNet,
            @OmitEmpty @Text(max = 64) String serverId) implements ExecEvent {}

    @EventType("exec_session.ended")
    record Ended(@JsonUnwrapped ExecEnd end) implements ExecEvent {}
}
