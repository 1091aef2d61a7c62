package dev.vt.control.storage.volume;

import dev.vt.control.framework.http.Refusals;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.manifest.MountPaths;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pure: what is asked and what is known in, an event or a refusal out. */
final class AttachmentDecider {
    /** Mounts of one process (runtime.md §2). */
    static final int MAX_MOUNTS = 8;

    /**
     * Another volume of the same process type.
     *
     * @param fsUuid a clone has its origin's
     */
    record Neighbour(String volumeId, String homeNodeId, String fsUuid, String mountPath) {}

    /**
     * @param processKnown whether the environment has the process type
     * @param replicas wanted of it
     * @param volume to attach
     * @param holderId the attachment that holds the volume and is not ended in this batch; null: none
     * @param neighbours attachments of the process that stay
     */
    record Facts(
            boolean processKnown,
            int replicas,
            VolumeState volume,
            @Nullable String holderId,
            List<Neighbour> neighbours) {
        Facts {
            neighbours = List.copyOf(neighbours);
        }
    }

    private AttachmentDecider() {}

    static Decision<AttachmentEvent> create(AttachmentDefinition wanted, Facts facts) {
        if (!(facts.volume() instanceof VolumeState.Live(VolumeDefinition volume, var status, var reason))) {
            return Decision.refuse(
                    facts.volume() instanceof VolumeState.Absent
                            ? Problem.of(ErrorCode.NOT_FOUND, "there is no such volume")
                            : Refusals.deletedProblem());
        }
        Problem problem = problem(wanted, volume, facts);
        return problem != null ? Decision.refuse(problem) : Decision.accept(new AttachmentEvent.Created(wanted));
    }

    private static @Nullable Problem problem(AttachmentDefinition wanted, VolumeDefinition volume, Facts facts) {
        String process = wanted.processType();
        if (!facts.processKnown()) {
            return Problem.of(ErrorCode.UNKNOWN_PROCESS_TYPE, "the environment has no process type " + process)
                    .withHint("vt deploy");
        }
        if (facts.holderId() != null) {
            return Problem.of(ErrorCode.VOLUME_IN_USE, "volume " + volume.name() + " is attached already")
                    .withHint("vt volumes detach " + facts.holderId())
                    .withDetails(Map.of("attachment_id", facts.holderId()));
        }
        Optional<String> path = MountPaths.problem(
                wanted.mountPath(),
                facts.neighbours().stream().map(Neighbour::mountPath).toList());
        if (path.isPresent()) {
            return Problem.of(ErrorCode.INVALID_ARGUMENT, "mount_path " + path.get());
        }
        if (facts.replicas() > 1) {
            return Problem.of(
                            ErrorCode.VOLUME_REPLICA_LIMIT,
                            "a process with volumes has one instance; " + process + " shall have " + facts.replicas())
                    .withHint("vt scale " + process + "=1");
        }
        if (facts.neighbours().size() >= MAX_MOUNTS) {
            return Problem.of(
                    ErrorCode.VOLUME_CONSTRAINTS_INVALID, "process " + process + " has " + MAX_MOUNTS + " volumes");
        }
        for (Neighbour neighbour : facts.neighbours()) {
            if (!neighbour.homeNodeId().equals(volume.homeNodeId())) {
                return Problem.of(
                        ErrorCode.VOLUME_CONSTRAINTS_INVALID,
                        "all volumes of a process are on one node; those of " + process + " are on "
                                + neighbour.homeNodeId() + ", this one is on " + volume.homeNodeId());
            }
            if (neighbour.fsUuid().equals(volume.fsUuid())) {
                return Problem.of(
                        ErrorCode.VOLUME_CONSTRAINTS_INVALID,
                        "process " + process + " has a copy of this volume's file system: " + neighbour.volumeId());
            }
        }
        return null;
    }

    /**
     * @param instanceId that may use the volume; null: none does
     * @param drain whether to stop that instance for it (ST7)
     */
    static Decision<AttachmentEvent> delete(boolean ended, @Nullable String instanceId, boolean drain) {
        if (ended) {
            return Decision.unchanged();
        }
        return instanceId == null || drain
                ? Decision.accept(new AttachmentEvent.Deleted())
                : Decision.refuse(
                        inUse(instanceId).withHint("vt volumes detach --drain, which stops the instance first"));
    }

    /** ST9: nothing is swapped under a running instance. */
    static Optional<Problem> replacing(String processType, @Nullable String instanceId) {
        return instanceId == null
                ? Optional.empty()
                : Optional.of(inUse(instanceId).withHint("vt scale " + processType + "=0, and wait until it stopped"));
    }

    private static Problem inUse(String instanceId) {
        return Problem.of(ErrorCode.VOLUME_IN_USE, "instance " + instanceId + " may use the volume")
                .withDetails(Map.of("instance_id", instanceId));
    }
}
