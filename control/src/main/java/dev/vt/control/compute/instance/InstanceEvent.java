package dev.vt.control.compute.instance;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.Resources;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of an instance. */
public sealed interface InstanceEvent {
    EventCodec<InstanceEvent> CODEC = EventCodec.of(InstanceEvent.class, "placement");

    String ALLOCATED = "instance.allocated";
    String DESIRED_STATE_CHANGED = "instance.desired_state_changed";
    String STATUS_CHANGED = "instance.status_changed";

    /**
     * The instance was assigned to a node. The schema is hand-written, because a mount cannot carry its constraints.
     *
     * @param mounts its volumes, by ascending volume id
     * @param task null if the instance belongs to the group of its process type
     */
    @EventType(value = ALLOCATED, handWrittenSchema = true)
    record Allocated(
            String processType,
            String nodeId,
            String driver,
            String releaseId,
            @JsonInclude(NON_EMPTY) @Nullable String secretsVersionId,
            @JsonInclude(NON_EMPTY) @Nullable String deployId,
            String groupSpecHash,
            String overlayIpv6,
            Reserved resources,
            @OmitEmpty List<WorkloadSpec.Mount> mounts,
            @Nullable OfTask task)
            implements InstanceEvent {
        public Allocated {
            mounts = List.copyOf(mounts);
        }
    }

    /**
     * The resources that an instance reserves.
     *
     * @param overheadBytes memory reserved for the driver in addition to the memory limit
     */
    record Reserved(long cpuMillis, long memoryBytes, long overheadBytes, long diskBytes) {
        /** @param total includes the overhead in its memory */
        public static Reserved of(Resources total, long overheadBytes) {
            return new Reserved(
                    total.cpuMillis(), total.memoryBytes() - overheadBytes, overheadBytes, total.diskBytes());
        }
    }

    /**
     * The task that an instance runs.
     *
     * @param envName selects the manifest's overrides
     */
    record OfTask(String id, String envName) {}

    /**
     * The instance was told to drain or stop.
     *
     * @param drainGraceSeconds set only for draining
     */
    @EventType(DESIRED_STATE_CHANGED)
    record DesiredStateChanged(
            @JsonProperty("desired_state") @OneOf({"draining", "stopped"})
            DesiredState desired,

            @Range(min = 0) @Nullable Integer drainGraceSeconds,
            @Text(min = 1) String reasonCode)
            implements InstanceEvent {}

    /**
     * The node reported a new status.
     *
     * @param bootId empty until the first boot
     */
    @EventType(STATUS_CHANGED)
    record StatusChanged(
            @OneOf({"booting", "ready", "draining", "stopped", "failed"})
            InstanceStatus status,

            @JsonInclude(NON_EMPTY) @Nullable String reasonCode,

            @JsonInclude(NON_EMPTY) @Text(max = 512) @Nullable
            String detail,

            String bootId,
            @Range(min = 0) int restartCount,
            @Nullable Integer exitCode,
            Instant reportedAt)
            implements InstanceEvent {}
}
