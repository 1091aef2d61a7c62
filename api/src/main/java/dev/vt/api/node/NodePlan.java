package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of one node. It is always a full snapshot, never a delta.
 *
 * @param specVersion always {@code v1}; a node refuses any other
 * @param clusterId the cluster of the node's certificate
 * @param nodeId the node this plan is for
 * @param planId {@code plan_…}, for messages
 * @param cursorEventId the last event that this snapshot reflects; a node ignores a plan at or below the one it applied
 * @param createdAt RFC 3339, UTC
 * @param instances an instance that is not listed is drained and stopped
 * @param confirmMassStop lets this plan stop more than {@link #MAX_UNCONFIRMED_STOPS} and more than half of the running
 *     instances. Without it, the node takes such a plan for that of a server that has lost its state.
 * @param volumes the volumes whose home is this node; one that is not listed is left unchanged
 * @param jobs the jobs on these volumes
 * @param pools absent if it would be empty
 * @param vms the standalone VMs whose disk is on this node; one that is not listed is left unchanged
 * @param network absent if the node is not in the mesh; its packet filter and DNS names then stay unchanged
 * @param logDays log retention in days by environment; other environments use the default
 * @param unredactedLogs the environments whose secret values are not redacted from logs
 * @param logForwarders the destinations to which the logs of all instances are forwarded
 * @param kernelBundle the bundle that new guests boot; absent: the node's default
 * @param sleepPoolBytes the memory that the instances with {@code sleep_after} share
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
        @Nullable PlannedPools pools,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PlannedVm> vms,
        @Nullable NodeNetwork network,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> logDays,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unredactedLogs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LogForwarder> logForwarders,
        @Nullable String kernelBundle,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long sleepPoolBytes) {
    public static final int MAX_UNCONFIRMED_STOPS = 5;

    /** A regular expression for kernel bundle names. A matching name is a single path component. */
    public static final String KERNEL_BUNDLE_NAME = "vtk-[A-Za-z0-9._+-]{1,96}";

    /** Plans of older servers lack the newer fields. */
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
     * A log destination and its credentials.
     *
     * @param destination a {@link LogDestination}
     * @param secretsVersionId the secrets that authenticate the node to the destination, requested as {@link #holder};
     *     absent if it needs none
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LogForwarder(String destination, @Nullable String secretsVersionId) {
        private static final String HOLDER = "log-forwarder-";

        /** Returns the id that a forwarder uses in place of an instance id to request secrets. */
        public static String holder(String name) {
            return HOLDER + name;
        }

        /** Returns the forwarder's name; empty if {@code holder} is an instance id. */
        public static Optional<String> name(String holder) {
            return holder.startsWith(HOLDER) ? Optional.of(holder.substring(HOLDER.length())) : Optional.empty();
        }
    }

    /** The desired state of an instance. */
    public enum DesiredState {
        @com.fasterxml.jackson.annotation.JsonProperty("running")
        RUNNING,
        /** Paused with its memory intact; only for standalone VMs. */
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
     * @param workload what to run; never changes for a known instance
     * @param drainDelayMs for a draining instance, the time for edges to remove it before the stop signal; absent from older servers
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Assignment(
            String instanceId,
            long generation,
            DesiredState desiredState,
            int drainGraceS,
            @Nullable WorkloadSpec workload,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long drainDelayMs) {
        /** Creates an assignment with the agent's default drain delay. */
        public Assignment(
                String instanceId,
                long generation,
                DesiredState desiredState,
                int drainGraceS,
                @Nullable WorkloadSpec workload) {
            this(instanceId, generation, desiredState, drainGraceS, workload, null);
        }
    }
}
