package dev.vt.control.compute.exec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An exec session, as stored in the view.
 *
 * @param status {@code granted}, {@code connected} or {@code ended}
 * @param serverId the server that relays or relayed it; empty until it is connected
 * @param ports the ports that may be forwarded; null for a command
 */
record ExecSession(
        AggregateRow row,
        String instanceId,
        JsonNode command,
        boolean tty,
        String status,
        String expiresAt,
        String serverId,
        @Nullable Integer exitCode,
        @Nullable String endReason,
        @Nullable Long bytesIn,
        @Nullable Long bytesOut,
        @Nullable JsonNode ports,
        @Nullable String reason) {

    static ExecSession of(ResultSet row) throws SQLException {
        int exitCode = row.getInt("exit_code");
        boolean noExitCode = row.wasNull();
        String ports = row.getString("ports");
        return new ExecSession(
                AggregateRow.of(row),
                row.getString("instance_id"),
                Json.parse(row.getString("command")),
                row.getBoolean("tty"),
                row.getString("status"),
                row.getString("expires_at"),
                Objects.requireNonNullElse(row.getString("server_id"), ""),
                noExitCode ? null : exitCode,
                row.getString("end_reason"),
                row.getObject("bytes_in", Long.class),
                row.getObject("bytes_out", Long.class),
                ports == null ? null : Json.parse(ports),
                row.getString("reason"));
    }

    static AggregateKey key(String id) {
        return new AggregateKey("exec_session", id);
    }

    Owner owner() {
        return new Owner(row.orgId(), row.projectId(), row.appId(), row.envId());
    }

    static NewEvent encode(String id, Owner owner, ExecEvent event) {
        return ExecEvent.CODEC.encode(key(id), owner, event);
    }

    ExecState state() {
        return switch (status) {
            case "granted" -> new ExecState.Granted(Instant.parse(expiresAt));
            case "connected" -> new ExecState.Connected();
            default -> new ExecState.Ended();
        };
    }

    ObjectNode json() {
        ObjectNode out = row.json().put("instance_id", instanceId);
        out.set("command", command);
        out.put("tty", tty).put("status", status).put("expires_at", expiresAt);
        if (ports != null) {
            out.set("ports", ports);
        }
        out.put("reason", reason).put("exit_code", exitCode).put("end_reason", endReason);
        out.put("bytes_in", bytesIn).put("bytes_out", bytesOut);
        return out;
    }
}
