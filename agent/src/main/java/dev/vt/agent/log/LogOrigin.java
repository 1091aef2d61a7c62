package dev.vt.agent.log;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.api.node.WorkloadSpec;

/** The fields that all log records of an instance share. */
@JsonNaming(SnakeCaseStrategy.class)
public record LogOrigin(
        String orgId,
        String appId,
        String envId,
        String processType,
        String instanceId,
        String releaseId,
        String nodeId) {
    public static LogOrigin of(WorkloadSpec spec, String nodeId) {
        return new LogOrigin(
                spec.orgId(),
                spec.appId(),
                spec.envId(),
                spec.processType(),
                spec.instanceId(),
                spec.releaseId(),
                nodeId);
    }
}
