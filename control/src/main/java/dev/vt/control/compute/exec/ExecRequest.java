package dev.vt.control.compute.exec;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a grant lets its holder run; kept encrypted until it is used.
 *
 * @param command empty for a session that carries connections
 * @param ports that connections may go to; empty for a command
 * @param resumeGraceS how long a session waits for a client that was cut off; 0 ends it at once
 * @param resumed whether the session runs already, and waits for its client (EX10)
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
     * Who was granted it, so that it ends with their rights (EX12).
     *
     * @param tokenId of the credential that asked, never the credential
     * @param scopes of that credential
     * @param orgId absent, as the environment, for a VM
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

    /** What is left to say once it runs; holds no secret. */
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
