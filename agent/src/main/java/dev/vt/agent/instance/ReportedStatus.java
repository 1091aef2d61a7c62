package dev.vt.agent.instance;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.agent.boot.StartFailures;
import org.jspecify.annotations.Nullable;

/**
 * The status of an instance as servers see it. Sent only when it changes.
 *
 * @param status {@code booting}, {@code ready}, {@code draining}, {@code stopped} or {@code failed}; for standalone VMs
 *     also {@code paused}
 * @param reason the reason code; empty if none
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReportedStatus(
        String status,
        String reason,
        String detail,
        String bootId,
        int restartCount,
        @Nullable Integer exitCode) {

    static ReportedStatus of(InstanceRecord record) {
        RestartHistory history = record.history();
        BootRecord boot = record.boot();
        String bootId = boot == null ? "" : boot.bootId();
        String detail = StartFailures.explain(history.reason(), history.detail());
        return switch (record.isDormant() ? Phase.SLEEPING : record.phase()) {
            case ALLOCATED, PREPARING, BOOTING, STARTING, BACKOFF ->
                new ReportedStatus("booting", history.reason(), detail, bootId, history.restarts(), history.exitCode());
            case READY, SLEEPING -> new ReportedStatus("ready", "", "", bootId, history.restarts(), null);
            case PAUSED, MOVING -> new ReportedStatus("paused", "", "", bootId, history.restarts(), null);
            case UNREADY -> new ReportedStatus("booting", history.reason(), detail, bootId, history.restarts(), null);
            case DRAINING, STOPPING ->
                boot != null && boot.restart()
                        ? new ReportedStatus("booting", history.reason(), detail, bootId, history.restarts(), null)
                        : new ReportedStatus("draining", "", "", bootId, history.restarts(), null);
            case STOPPED ->
                new ReportedStatus("stopped", history.reason(), detail, bootId, history.restarts(), history.exitCode());
            case FAILED ->
                new ReportedStatus("failed", history.reason(), detail, bootId, history.restarts(), history.exitCode());
        };
    }
}
