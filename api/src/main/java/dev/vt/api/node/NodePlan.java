package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Everything one node should run: a full snapshot, never a difference (runtime.md §2).
 *
 * @param specVersion always {@code v1}; a node refuses any other
 * @param clusterId the cluster of the node's certificate
 * @param nodeId the node this plan is for
 * @param planId {@code plan_…}, for messages
 * @param cursorEventId the event this snapshot reflects; a node ignores a plan at or below the one it applied
 * @param createdAt RFC 3339, UTC
 * @param instances an instance that is absent is drained and stopped (RT5)
 * @param confirmMassStop lets this plan stop more than five and more than half of the running instances (RT6)
 * @param volumes whose home is this node; one that is absent is left alone (RT5)
 * @param jobs on these volumes
 * @param vms that people own and that have their disk on this node; one that is absent is left alone
 * @param network absent: the node has no part in the mesh, and its filter and names stay as they are
 * @param logDays how long lines of these environments are kept; of all others for the usual time
 * @param unredactedLogs environments whose lines keep the values of their secrets (LG16)
 * @param logForwarders where lines of all instances go besides the node's own store
 * @param kernelBundle that new guests boot (RT18); absent: the node's own
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NodePlan(
        String specVersion,
        String clusterId,
        String nodeId,
        String planId,
        long cursorEventId,
        String createdAt,
        List<Assignment> instances,
        boolean confirmMassStop,
        List<PlannedVolume> volumes,
        List<VolumeJob> jobs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PlannedVm> vms,
        @Nullable NodeNetwork network,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> logDays,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unredactedLogs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LogForwarder> logForwarders,
        @Nullable String kernelBundle) {
    /** What a kernel bundle is called, as a regular expression: one component of a path. */
    public static final String KERNEL_BUNDLE_NAME = "vtk-[A-Za-z0-9._+-]{1,96}";

    /** Plans of earlier servers lack what there was not. */
    @SuppressWarnings("NullAway")
    public NodePlan {
        instances = List.copyOf(instances);
        volumes = List.copyOf(volumes);
        jobs = List.copyOf(jobs);
        vms = vms == null ? List.of() : List.copyOf(vms);
        logDays = logDays == null ? Map.of() : Map.copyOf(logDays);
        unredactedLogs = unredactedLogs == null ? List.of() : List.copyOf(unredactedLogs);
        logForwarders = logForwarders == null ? List.of() : List.copyOf(logForwarders);
    }

    /**
     * @param destination a {@link LogDestination}
     * @param secretsVersionId what proves the node there; asked for as {@link #holder}. Absent: nothing does
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LogForwarder(String destination, @Nullable String secretsVersionId) {
        private static final String HOLDER = "log-forwarder-";

        /** Stands where an instance's id stands when secrets are asked for. */
        public static String holder(String name) {
            return HOLDER + name;
        }

        /** The forwarder's name; empty if it is an instance that asks. */
        public static Optional<String> name(String holder) {
            return holder.startsWith(HOLDER) ? Optional.of(holder.substring(HOLDER.length())) : Optional.empty();
        }
    }

    /** What a node should make of an instance. */
    public enum DesiredState {
        @com.fasterxml.jackson.annotation.JsonProperty("running")
        RUNNING,
        /** Held still, with everything it has in memory; only for VMs that people own. */
        @com.fasterxml.jackson.annotation.JsonProperty("paused")
        PAUSED,
        @com.fasterxml.jackson.annotation.JsonProperty("draining")
        DRAINING,
        @com.fasterxml.jackson.annotation.JsonProperty("stopped")
        STOPPED
    }

    /**
     * One instance of the plan.
     *
     * @param instanceId {@code inst_…}
     * @param generation the instance's aggregate sequence; a higher one replaces a lower one
     * @param desiredState running, draining or stopped
     * @param drainGraceS seconds between the stop signal and the kill
     * @param workload what to run; never changes for a known instance (RT8)
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Assignment(
            String instanceId,
            long generation,
            DesiredState desiredState,
            int drainGraceS,
            @Nullable WorkloadSpec workload) {}
}
