package dev.vt.control.compute.exec;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The session that a grant authorizes. It is stored encrypted until the grant is redeemed.
 *
 * @param command empty for a port forward
 * @param ports the ports that may be forwarded; empty for a command
 * @param resumeGraceS how long the session waits for a disconnected client; 0 ends it immediately
 * @param resumed whether the session is already running and waiting for its client
 */
@JsonNaming(SnakeCaseStrategy.class)
record ExecRequest(
        String instanceId,
        String nodeId,
        List<String> command,
        boolean tty,
        int cols,
        int rows,
        boolean stdin,
        Map<String, String> env,
        int maxDurationS,
        int idleS,
        List<Integer> ports,
        int resumeGraceS,
        boolean resumed,
        Holder holder) {
    /**
     * The principal that was granted the session. The session ends when this principal loses permission.
     *
     * @param tokenId the id of the credential used, never the credential itself
     * @param scopes the scopes of that credential
     * @param orgId null for a VM
     * @param envId null for a VM, and for a volume outside any environment
     */
    @JsonNaming(SnakeCaseStrategy.class)
    record Holder(
            String type,
            String id,
            String tokenId,
            Set<String> scopes,
            @Nullable String orgId,
            @Nullable String envId) {
        Holder {
            scopes = Set.copyOf(scopes);
        }
    }

    ExecRequest {
        command = List.copyOf(command);
        env = Map.copyOf(env);
        ports = List.copyOf(ports);
    }

    /** Returns the request for resuming the session. It omits the command and variables, so it holds no secret. */
    ExecRequest resume() {
        return new ExecRequest(
                instanceId,
                nodeId,
                List.of(),
                tty,
                cols,
                rows,
                stdin,
                Map.of(),
                maxDurationS,
                idleS,
                ports,
                resumeGraceS,
                true,
                holder);
    }

    @Override
    public String toString() {
        return "ExecRequest[" + instanceId + ", redacted]";
    }
}
