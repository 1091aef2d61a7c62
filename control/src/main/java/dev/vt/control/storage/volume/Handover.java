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
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What becomes of a volume and its process while another volume takes its place. Thread-safe. */
public final class Handover {
    private final Volumes volumes;
    private final Envs envs;
    private final AttachmentChanges changes;
    private final Place wanted;

    /** What a node must be for a process and so many bytes. */
    interface Place {
        Wanted of(Env env, String processType, long sizeBytes, String nodeId);
    }

    Handover(Volumes volumes, Envs envs, AttachmentChanges changes, Place wanted) {
        this.volumes = volumes;
        this.envs = envs;
        this.changes = changes;
        this.wanted = wanted;
    }

    /** Why a volume cannot go to a node, with its process; empty: it can. */
    public Optional<Problem> problem(Volume volume, String nodeId) {
        Attachment attachment = volume.attachment();
        long size = volume.definition().sizeBytes();
        if (attachment == null && isUsed(volume)) {
            return Optional.of(
                    Problem.of(ErrorCode.VOLUME_IN_USE, "the instance that had the volume may still write to it")
                            .withHint("wait until it has stopped: vt instances list"));
        }
        if (attachment == null) {
            return volume.definition().manifestName() == null
                    ? noRoom(new Wanted(size, nodeId, List.of(), 0, List.of()))
                    : Optional.of(
                            Problem.of(ErrorCode.INVALID_STATE, "a manifest's volume moves while its process has it")
                                    .withHint("vt deploy, with the volume in the manifest"));
        }
        String process = attachment.definition().processType();
        String envId = Objects.requireNonNull(attachment.row().envId());
        long together = volumes.attachments(envId).stream()
                .filter(each -> each.definition().processType().equals(process))
                .count();
        if (together > 1) {
            return Optional.of(Problem.of(
                            ErrorCode.VOLUME_CONSTRAINTS_INVALID,
                            "process " + process + " has " + together + " volumes, which have to be on one node")
                    .withHint("stop it and restore each to the other node: vt restores create --node"));
        }
        return noRoom(wanted.of(env(volume, envId), process, size, nodeId));
    }

    /**
     * Asks for what the end will need, before a process is stopped for it: quota for the copy. And a volume without an attachment gets none
     * until {@code by} gives up its claims, for what was written then would not be in the copy.
     */
    public void begin(Draft draft, Volume volume, AggregateKey by) {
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

    private Optional<Problem> noRoom(Wanted place) {
        return switch (HomeNodePlanner.choose(volumes.candidates(), place, volumes.limits())) {
            case HomeNodePlanner.Choice.Home home -> Optional.empty();
            case HomeNodePlanner.Choice.None(Problem problem) -> Optional.of(problem);
        };
    }

    private Env env(Volume volume, String envId) {
        return envs.find(new OrgScope(Objects.requireNonNull(volume.row().orgId())), envId)
                .orElseThrow(Refusals::notFound);
    }

    /** Whether an instance may use it: it was started with it, and nobody has proven that it ended (ST6). */
    public boolean isUsed(Volume volume) {
        return volumes.user(volume.id()) != null;
    }

    /** From now on no instance runs with the volume, whatever is asked of its process. */
    public void hold(Draft draft, Attachment attachment) {
        append(draft, attachment, new AttachmentEvent.Held());
    }

    /** Its process runs again. */
    public void release(Draft draft, Attachment attachment) {
        if (attachment.held() && !attachment.row().deleted()) {
            append(draft, attachment, new AttachmentEvent.Released());
        }
    }

    private static void append(Draft draft, Attachment attachment, AttachmentEvent event) {
        draft.expect(attachment.key(), attachment.row().resourceVersion());
        draft.append(new NewEvent(
                attachment.key(),
                AttachmentEventCodec.type(event),
                attachment.owner(),
                AttachmentEventCodec.payload(event)));
    }

    /** Gives another volume the place and the name of this one, which is called {@code formerName} from then on. */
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
            // It was made larger while it moved.
            writer.grow(next, old.definition().sizeBytes());
        }
        writer.finish();
    }

    /** Deletes what was replaced; its bytes are held as those of all deleted volumes (ST8). */
    public void retire(Draft draft, Volume old) {
        VolumeWriter writer = new VolumeWriter(
                volumes, draft, Objects.requireNonNull(old.row().orgId()), null);
        writer.delete(old, false);
        writer.finish();
    }
}
