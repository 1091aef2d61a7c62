package dev.vt.agent.vm;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.agent.instance.ReportedStatus;
import org.jspecify.annotations.Nullable;

/**
 * A VM status to send to the servers.
 *
 * @param runEpoch the epoch of the run that it describes
 * @param status one of {@code starting running paused stopping stopped error deleted}
 * @param reason the reason code; empty if none
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VmReport(
        String vmId,
        int runEpoch,
        String status,
        String reason,
        String detail,
        @Nullable Integer exitCode) {
    static VmReport of(String vmId, int runEpoch, String status) {
        return new VmReport(vmId, runEpoch, status, "", "", null);
    }

    /** Maps the status of a run to the status of its VM. */
    static VmReport of(String vmId, int runEpoch, ReportedStatus run) {
        String status = switch (run.status()) {
            case "ready" -> "running";
            case "paused" -> "paused";
            case "draining" -> "stopping";
            case "stopped" -> "stopped";
            case "failed" -> "error";
            default -> "starting";
        };
        return new VmReport(vmId, runEpoch, status, run.reason(), run.detail(), run.exitCode());
    }
}
