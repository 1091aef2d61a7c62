package dev.vt.control.compute.instance;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.api.node.SleepStatus;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An instance in the API.
 *
 * @param isolation how the driver isolates the instance from others on its node
 * @param status an {@link InstanceStatus}, or {@code unknown} while the node does not report
 * @param reasonCode the node's reason code, or the scheduler's if the node gave none
 */
record InstanceResponse(
        @JsonUnwrapped AggregateRow row,
        String processType,
        String nodeId,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String region,
        String driver,
        String isolation,
        String releaseId,
        @JsonInclude(ALWAYS) @Nullable String secretsVersionId,
        @JsonInclude(ALWAYS) @Nullable String deployId,
        String groupSpecHash,
        String overlayIpv6,
        Resources resources,
        @Nullable String taskId,
        String status,
        @JsonInclude(ALWAYS) @Nullable String reasonCode,
        @JsonInclude(ALWAYS) @Nullable String detail,
        @JsonInclude(ALWAYS) @Nullable String bootId,
        int restartCount,
        @JsonInclude(ALWAYS) @Nullable Integer exitCode,
        @Nullable SleepStatus sleep,
        Desired desired,
        Actual actual,
        List<Condition> conditions) {
    record Resources(long cpuMillis, long memoryBytes, long diskBytes) {}

    record Desired(
            DesiredState state,
            @JsonInclude(ALWAYS) @Nullable String reasonCode,
            Instant since) {}

    record Actual(
            InstanceStatus status,
            @JsonInclude(ALWAYS) @Nullable String reasonCode,
            Instant since) {}

    record Condition(
            String type,
            boolean status,
            @JsonInclude(ALWAYS) @Nullable String reasonCode,
            @JsonInclude(ALWAYS) @Nullable String detail,
            Instant since) {}

    static InstanceResponse of(
            Instance instance,
            Map<String, String> regions,
            Map<String, NodeOutage> outages,
            SleepReports sleep,
            AgentRefusals refusals) {
        String status = instance.status().word();
        String reasonCode = instance.statusReason() != null ? instance.statusReason() : instance.desiredReason();
        String detail = instance.detail();
        boolean ready = instance.ready();
        AgentRefusals.Refusal refusal = refusals.of(instance).orElse(null);
        if (refusal != null && instance.statusReason() == null) {
            reasonCode = refusal.code();
            detail = refusal.detail;
        }
        NodeOutage outage = outages.get(instance.nodeId());
        if (outage != null && Instance.REPORTED.contains(instance.status())) {
            detail = outage.describe() + "; the instance was last reported " + status;
            status = NodeOutage.UNKNOWN;
            reasonCode = outage.reasonCode();
            ready = false;
        }
        return new InstanceResponse(
                instance.row(),
                instance.processType(),
                instance.nodeId(),
                regions.getOrDefault(instance.nodeId(), ""),
                instance.driver(),
                isolation(instance.driver()),
                instance.releaseId(),
                instance.secretsVersionId(),
                instance.deployId(),
                instance.groupSpecHash(),
                instance.overlayIpv6(),
                new Resources(instance.cpuMillis(), instance.memoryBytes(), instance.diskBytes()),
                instance.taskId(),
                status,
                reasonCode,
                detail,
                instance.bootId().isEmpty() ? null : instance.bootId(),
                instance.restartCount(),
                instance.exitCode(),
                ready ? sleep.of(instance).orElse(null) : null,
                new Desired(instance.desired(), instance.desiredReason(), instance.desiredSince()),
                new Actual(instance.status(), instance.statusReason(), instance.statusSince()),
                List.of(new Condition(
                        "ready", ready, ready ? null : reasonCode, ready ? null : detail, instance.statusSince())));
    }

    private static String isolation(String driver) {
        return switch (driver) {
            case "container" -> "namespaces (weak)";
            case "sim" -> "none";
            default -> "vm";
        };
    }
}
