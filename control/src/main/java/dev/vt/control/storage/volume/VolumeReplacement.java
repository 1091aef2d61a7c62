package dev.vt.control.storage.volume;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.control.storage.volume.HomeNodePlanner.Wanted;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The changes to volumes and attachments that replace one volume with another during a move, or rehome a lost one. Thread-safe. */
public final class VolumeReplacement {
    private final Volumes volumes;
    private final Envs envs;
    private final AttachmentChanges changes;
    private final Place wanted;
    private final BiFunction<Env, String, List<AttachmentDecider.Neighbour>> colocated;

    /** Returns the requirements that a process and a volume size put on a node. */
    interface Place {
        Wanted of(Env env, String processType, long sizeBytes, @Nullable String nodeId);
    }

    VolumeReplacement(
            Volumes volumes,
            Envs envs,
            AttachmentChanges changes,
            Place wanted,
            BiFunction<Env, String, List<AttachmentDecider.Neighbour>> colocated) {
        this.volumes = volumes;
        this.envs = envs;
        this.changes = changes;
        this.wanted = wanted;
        this.colocated = colocated;
    }

    /** Returns the problem that prevents moving the volume and its process to a node, if any. */
    public Optional<Problem> problem(Volume volume, String nodeId) {
        Attachment attachment = volume.attachment();
        long size = volume.definition().sizeBytes();
        if (attachment == null && isUsed(volume)) {
            return Optional.of(
                    Problem.of(ErrorCode.VOLUME_IN_USE, "the instance that used the volume may still write to it")
                            .withHint("wait until it has stopped: vt instances list"));
        }
        if (attachment == null) {
            return volume.definition().manifestName() == null
                    ? placementProblem(new Wanted(size, nodeId, List.of(), 0, List.of()))
                    : Optional.of(Problem.of(
                                    ErrorCode.INVALID_STATE,
                                    "a volume of a manifest can be moved only while it is attached")
                            .withHint("mount the volume in vt.toml, then: vt deploy"));
        }
        String process = attachment.definition().processType();
        String envId = Objects.requireNonNull(attachment.row().envId());
        long together = colocated.apply(env(volume, envId), process).size();
        if (together > 1) {
            return Optional.of(Problem.of(
                            ErrorCode.VOLUME_CONSTRAINTS_INVALID,
                            "process " + process + " has " + together + " volumes, which must be on one node")
                    .withHint("stop it and restore each to the other node: vt volumes backups restore BACKUP --node "
                            + nodeId));
        }
        return placementProblem(wanted.of(env(volume, envId), process, size, nodeId));
    }

    /**
     * Checks the quota for the copy now, so that the process is not stopped for a move that cannot finish. An
     * unattached volume cannot be attached until {@code by} releases its claims, because later writes would be missing
     * from the copy.
     */
    public void start(Draft draft, Volume volume, AggregateKey by) {
        draft.require(Quotas.more(
                Objects.requireNonNull(volume.row().orgId()),
                Map.of(
                        Dimension.MAX_VOLUMES,
                        1L,
                        Dimension.MAX_TOTAL_VOLUME_BYTES,
                        volume.definition().sizeBytes())));
        if (volume.attachment() == null) {
            draft.require(
                    new Precondition.Claim(VolumeWriter.VOLUME_SCOPE, volume.id(), by),
                    ErrorCode.VOLUME_IN_USE,
                    VolumeWriter.TAKEN);
        }
    }

    private Optional<Problem> placementProblem(Wanted place) {
        return switch (HomeNodePlanner.choose(volumes.candidates(), place, volumes.limits())) {
            case HomeNodePlanner.Choice.Home home -> Optional.empty();
            case HomeNodePlanner.Choice.None(Problem problem) -> Optional.of(problem);
        };
    }

    private Env env(Volume volume, String envId) {
        return envs.find(new OrgScope(Objects.requireNonNull(volume.row().orgId())), envId)
                .orElseThrow(Refusals::notFound);
    }

    /**
     * Whether an instance may be using the volume: it was allocated with it, and is neither reported stopped nor on a
     * fenced node.
     */
    public boolean isUsed(Volume volume) {
        return volumes.user(volume.id()) != null;
    }

    /** Prevents instances from running with the volume, regardless of the process's scale. */
    public void hold(Draft draft, Attachment attachment) {
        append(draft, attachment, new AttachmentEvent.Held());
    }

    /** Lets the process run again. */
    public void release(Draft draft, Attachment attachment) {
        if (attachment.held() && !attachment.row().deleted()) {
            append(draft, attachment, new AttachmentEvent.Released());
        }
    }

    private static void append(Draft draft, Attachment attachment, AttachmentEvent event) {
        draft.expect(attachment.key(), attachment.row().resourceVersion());
        draft.append(AttachmentEvent.CODEC.encode(attachment.key(), attachment.owner(), event));
    }

    /**
     * Gives the attachment and name of the old volume to the new one, and renames the old one to {@code formerName}.
     */
    public void replace(Draft draft, Volume old, Volume next, String formerName) {
        String orgId = Objects.requireNonNull(old.row().orgId());
        VolumeWriter writer = new VolumeWriter(volumes, draft, orgId, null);
        Attachment attachment = old.attachment();
        if (attachment != null) {
            Env env = env(old, Objects.requireNonNull(attachment.row().envId()));
            changes.replace(draft, writer, env, attachment, next);
        }
        writer.update(old, formerName, false);
        writer.update(next, old.name(), old.definition().backupEnabled());
        if (next.definition().sizeBytes() < old.definition().sizeBytes()) {
            // The old volume was resized during the move.
            writer.grow(next, old.definition().sizeBytes());
        }
        writer.finish();
    }

    /** Gives a lost volume a node that suits its process, and returns that node; empty if the draft is refused. */
    public Optional<String> rehome(Draft draft, Volume volume, String restoreId) {
        long size = volume.definition().sizeBytes();
        Wanted place = new Wanted(size, null, List.of(), 0, List.of());
        if (volume.attachment() instanceof Attachment attachment) {
            String envId = Objects.requireNonNull(attachment.row().envId());
            String process = attachment.definition().processType();
            // The volumes of a process share a node, so the first one decides.
            String shared = colocated.apply(env(volume, envId), process).stream()
                    .filter(other -> !other.volumeId().equals(volume.id()))
                    .flatMap(other -> volumes.find(other.volumeId()).stream())
                    .filter(other -> !VolumeDecider.NODE_DELETED.equals(other.reasonCode()))
                    .map(other -> other.definition().homeNodeId())
                    .findFirst()
                    .orElse(null);
            place = wanted.of(env(volume, envId), process, size, shared);
        }
        VolumeWriter writer = new VolumeWriter(
                volumes, draft, Objects.requireNonNull(volume.row().orgId()), restoreId);
        Optional<String> nodeId = writer.place(place.within(volumes.regionsForRestore(volume.id())))
                .filter(home -> writer.rehome(
                        volume,
                        home.nodeId(),
                        new VolumeCommand.Restore(home.nodeId(), home.pool().name(), restoreId)))
                .map(HomeNodePlanner.Choice.Home::nodeId);
        writer.finish();
        return nodeId;
    }

    /** Deletes the replaced volume. Its data is retained for the undelete period, as for any deleted volume. */
    public void retire(Draft draft, Volume old) {
        VolumeWriter writer = new VolumeWriter(
                volumes, draft, Objects.requireNonNull(old.row().orgId()), null);
        writer.delete(old, false);
        writer.finish();
    }
}
