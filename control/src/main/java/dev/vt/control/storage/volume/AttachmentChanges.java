package dev.vt.control.storage.volume;

import dev.vt.control.apps.env.Env;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;

/** Attaches, detaches and replaces volumes in drafts. Thread-safe. */
final class AttachmentChanges {
    /**
     * The facts about a process that attaching a volume depends on.
     *
     * @param known whether the environment has the process type
     * @param neighbours its attached volumes
     */
    record ProcessFacts(boolean known, int replicas, List<AttachmentDecider.Neighbour> neighbours) {
        ProcessFacts {
            neighbours = List.copyOf(neighbours);
        }
    }

    private final Volumes volumes;
    private final Instances instances;
    private final BiFunction<Env, String, ProcessFacts> facts;

    AttachmentChanges(Volumes volumes, Instances instances, BiFunction<Env, String, ProcessFacts> facts) {
        this.volumes = volumes;
        this.instances = instances;
        this.facts = facts;
    }

    ProcessFacts facts(Env env, String processType) {
        return facts.apply(env, processType);
    }

    /** Returns the new attachment's id, or empty if the draft is refused. */
    static Optional<String> attach(
            Draft draft, VolumeWriter writer, Env env, AttachmentDefinition wanted, Volume volume, ProcessFacts facts) {
        String id = draft.newId("att");
        Attachment holder = volume.attachment();
        boolean attached = writer.attach(
                id,
                env,
                wanted,
                volume.definition().homeNodeId(),
                new AttachmentDecider.Facts(
                        facts.known(),
                        facts.replicas(),
                        volume.state(),
                        holder == null ? null : holder.id(),
                        facts.neighbours()));
        if (!attached) {
            return Optional.empty();
        }
        draft.id("attachment", id)
                .change(new Change("create", "attachment", id, volume.name() + " -> " + wanted.place(), "", false));
        return Optional.of(id);
    }

    /** @param drain whether to stop a running instance rather than refuse */
    boolean detach(Draft draft, VolumeWriter writer, Attachment attachment, boolean drain) {
        String process = attachment.definition().processType();
        String envId = Objects.requireNonNull(attachment.row().envId());
        if (!drain) {
            draft.require(instances.unchanged(envId, process));
        }
        boolean last = volumes.attachments(envId).stream()
                .noneMatch(other -> !other.id().equals(attachment.id())
                        && other.definition().processType().equals(process));
        Volume volume = volumes.find(attachment.definition().volumeId()).orElseThrow(Refusals::notFound);
        return writer.detach(attachment, volume.definition().homeNodeId(), volumes.user(volume.id()), drain, last);
    }

    /**
     * Detaches and attaches in one batch, and only while no instance uses the old volume. Returns the new attachment's
     * id, or empty if the draft is refused.
     */
    Optional<String> replace(Draft draft, VolumeWriter writer, Env env, Attachment old, Volume next) {
        AttachmentDefinition was = old.definition();
        Optional<Problem> running = AttachmentDecider.replacing(was.processType(), volumes.user(was.volumeId()));
        if (running.isPresent()) {
            draft.refuse(running.get());
            return Optional.empty();
        }
        draft.expect(next.key(), next.row().resourceVersion());
        detach(draft, writer, old, false);
        ProcessFacts now = facts(env, was.processType());
        List<AttachmentDecider.Neighbour> others = now.neighbours().stream()
                .filter(each -> !each.volumeId().equals(was.volumeId()))
                .toList();
        return attach(draft, writer, env, was.to(next.id()), next, new ProcessFacts(true, now.replicas(), others));
    }
}
