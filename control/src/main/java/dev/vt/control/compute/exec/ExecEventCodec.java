package dev.vt.control.compute.exec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.List;

/** Converts exec session events to and from their stored form. Every form ever written has a golden file. */
final class ExecEventCodec {
    static final String GRANTED = "exec_session.granted";
    static final String CONNECTED = "exec_session.connected";
    static final String ENDED = "exec_session.ended";

    private ExecEventCodec() {}

    static String type(ExecEvent event) {
        return switch (event) {
            case ExecEvent.Granted granted -> GRANTED;
            case ExecEvent.Connected connected -> CONNECTED;
            case ExecEvent.Ended ended -> ENDED;
        };
    }

    static ObjectNode payload(ExecEvent event) {
        ObjectNode out = Json.object();
        switch (event) {
            case ExecEvent.Granted(var instanceId, var command, var tty, var expiresAt, var ports, var reason) -> {
                out.put("instance_id", instanceId);
                ArrayNode argv = out.putArray("command");
                command.forEach(argv::add);
                out.put("tty", tty).put("expires_at", expiresAt);
                if (!ports.isEmpty()) {
                    ArrayNode to = out.putArray("ports");
                    ports.forEach(to::add);
                }
                if (!reason.isEmpty()) {
                    out.put("reason", reason);
                }
            }
            case ExecEvent.Connected(String sourceNet, String serverId) -> {
                out.put("source_net", sourceNet);
                if (!serverId.isEmpty()) {
                    out.put("server_id", serverId);
                }
            }
            case ExecEvent.Ended(ExecEnd end) -> {
                if (end.exitCode() != null) {
                    out.put("exit_code", end.exitCode());
                }
                out.put("end_reason", end.reason());
                if (end.bytesIn() != null && end.bytesOut() != null) {
                    out.put("bytes_in", end.bytesIn()).put("bytes_out", end.bytesOut());
                }
            }
        }
        return out;
    }

    /** @throws IllegalArgumentException if the type is not an exec session event */
    static ExecEvent parse(String type, JsonNode payload) {
        return switch (type) {
            case GRANTED -> {
                List<String> command = new ArrayList<>();
                payload.path("command").forEach(word -> command.add(word.asText()));
                List<Integer> ports = new ArrayList<>();
                payload.path("ports").forEach(port -> ports.add(port.asInt()));
                yield new ExecEvent.Granted(
                        payload.path("instance_id").asText(),
                        command,
                        payload.path("tty").asBoolean(),
                        payload.path("expires_at").asText(),
                        ports,
                        payload.path("reason").asText());
            }
            case CONNECTED ->
                new ExecEvent.Connected(
                        payload.path("source_net").asText(),
                        payload.path("server_id").asText());
            case ENDED ->
                new ExecEvent.Ended(new ExecEnd(
                        payload.has("exit_code") ? payload.get("exit_code").asInt() : null,
                        payload.path("end_reason").asText(),
                        payload.has("bytes_in") ? payload.get("bytes_in").asLong() : null,
                        payload.has("bytes_out") ? payload.get("bytes_out").asLong() : null));
            default -> throw new IllegalArgumentException("not an exec session event: " + type);
        };
    }
}
