package dev.vt.control.storage.move;

import dev.vt.control.compute.placement.GroupStatus;
import dev.vt.control.compute.placement.GroupStatuses;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.move.MovePlanner.Facts;
import dev.vt.control.storage.move.MovePlanner.Next;
import dev.vt.control.storage.volume.Attachment;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.VolumeReplacement;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.control.storage.volumebackup.VolumeJobs;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Starts, advances and ends moves. Each step is one draft. Thread-safe. */
final class Moves {
    /** The claim scope that allows one running move per volume. */
    private static final String MOVING = "volume_move";

    private final StateReader state;
    private final Volumes volumes;
    private final VolumeJobs jobs;
    private final VolumeReplacement replacement;
    private final GroupStatuses processes;
    private final Clock clock;

    Moves(
            StateReader state,
            Volumes volumes,
            VolumeJobs jobs,
            VolumeReplacement replacement,
            GroupStatuses processes,
            Clock clock) {
        this.state = state;
        this.volumes = volumes;
        this.jobs = jobs;
        this.replacement = replacement;
        this.processes = processes;
        this.clock = clock;
    }

    Optional<Move> find(String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM volume_moves WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Move.of(row))
                .findOne());
    }

    /** Returns the ids of running moves, sorted. */
    List<String> running() {
        return state.read(handle -> handle.createQuery(
                        "SELECT id FROM volume_moves WHERE status = 'running' ORDER BY id LIMIT 100")
                .mapTo(String.class)
                .list());
    }

    /** Starts a move with a backup, while the process keeps running. Returns false if the draft is refused. */
    boolean start(Draft draft, Volume volume, String id, String targetNodeId) {
        Optional<Problem> problem = replacement.problem(volume, targetNodeId);
        if (problem.isPresent()) {
            draft.refuse(problem.get());
            return false;
        }
        String backupId = draft.newId("bak");
        if (!jobs.backUp(draft, volume, backupId)) {
            return false;
        }
        AggregateKey key = Move.key(id);
        draft.expect(key, 0)
                .require(
                        new Precondition.Claim(MOVING, volume.id(), key),
                        ErrorCode.INVALID_STATE,
                        "the volume is already being moved: vt volumes moves list");
        replacement.start(draft, volume, key);
        Attachment attachment = volume.attachment();
        append(
                draft,
                key,
                volume.owner(),
                new MoveEvent.Created(
                        volume.id(),
                        volume.definition().homeNodeId(),
                        targetNodeId,
                        attachment == null ? null : attachment.id(),
                        backupId));
        return true;
    }

    /** Adds the next action to the draft, if one is due. */
    void advance(Draft draft, String id) {
        Move move = find(id).orElseThrow();
        if (!move.running()) {
            return;
        }
        Optional<Volume> volume = volumes.find(move.created().volumeId());
        switch (MovePlanner.next(move.step(), move.created().attachmentId() != null, facts(move, volume))) {
            case Next.Act act -> {
                if (act != Next.Act.WAIT) {
                    draft.expect(move.key(), move.row().resourceVersion());
                    perform(draft, move, volume.orElseThrow(), act);
                }
            }
            case Next.Fail(String reason, String detail) -> end(draft, move, MoveStatus.FAILED, reason, detail);
        }
    }

    /** Fails a move whose next step was refused. */
    void fail(Draft draft, String id, Problem why) {
        find(id).filter(Move::running)
                .ifPresent(
                        move -> end(draft, move, MoveStatus.FAILED, why.code().code(), why.detail()));
    }

    private Facts facts(Move move, Optional<Volume> volume) {
        String restoreId = move.restoreId();
        VolumeJobs.Outcome job = jobs.outcome(restoreId == null ? move.created().backupId() : restoreId);
        Set<String> online = volumes.onlineHomes();
        return new Facts(
                volume.filter(found -> isUnchanged(move, found)).isPresent(),
                volume.map(replacement::isUsed).orElse(false),
                job,
                move.step() == MoveStep.STARTING && isReady(move),
                Duration.between(move.stepSince(), clock.instant()),
                online.contains(move.created().sourceNodeId()),
                online.contains(move.created().targetNodeId()));
    }

    private static boolean isUnchanged(Move move, Volume volume) {
        Attachment attachment = volume.attachment();
        boolean same = Objects.equals(
                attachment == null ? null : attachment.id(), move.created().attachmentId());
        boolean held = attachment == null || move.step() == MoveStep.COPYING || attachment.held();
        return !volume.row().deleted() && same && held;
    }

    private boolean isReady(Move move) {
        Attachment attachment = volumes.find(String.valueOf(move.newVolumeId()))
                .map(Volume::attachment)
                .orElse(null);
        if (attachment == null) {
            return true;
        }
        return processes.ofEnv(String.valueOf(attachment.row().envId())).stream()
                .filter(process -> process.key()
                        .processType()
                        .equals(attachment.definition().processType()))
                .allMatch(GroupStatus::converged);
    }

    private void perform(Draft draft, Move move, Volume volume, Next.Act act) {
        switch (act) {
            case WAIT -> {}
            case STOP -> {
                replacement.hold(draft, Objects.requireNonNull(volume.attachment()));
                append(draft, move, MoveEvent.Advanced.to(MoveStep.STOPPING));
            }
            case SAVE -> {
                String backupId = draft.newId("bak");
                if (jobs.backUp(draft, volume, backupId)) {
                    append(draft, move, new MoveEvent.Advanced(MoveStep.SAVING, backupId, null, null));
                }
            }
            case RESTORE -> {
                String restoreId = draft.newId("rst");
                jobs.restore(
                                draft,
                                move.created().backupId(),
                                restoreId,
                                name(volume, "moving", move),
                                move.created().targetNodeId())
                        .ifPresent(made -> append(
                                draft,
                                move,
                                new MoveEvent.Advanced(MoveStep.RESTORING, null, restoreId, made.volumeId())));
            }
            case REPLACE -> {
                Volume next = volumes.find(String.valueOf(move.newVolumeId())).orElseThrow();
                replacement.replace(draft, volume, next, name(volume, "moved", move));
                append(draft, move, MoveEvent.Advanced.to(MoveStep.STARTING));
            }
            case FINISH -> {
                // The order matters: the deletion takes a claim that the move may hold.
                ended(draft, move, new MoveEvent.Ended(MoveStatus.SUCCEEDED, null, null));
                replacement.retire(draft, volume);
            }
        }
    }

    /** Returns the name of the new volume before the replacement, or of the old one after it. */
    private static String name(Volume volume, String what, Move move) {
        String id = move.id();
        return volume.name().substring(0, Math.min(50, volume.name().length())) + "-" + what + "-"
                + id.substring(id.length() - 4);
    }

    /** Ends a move early. Unless the new volume is already in place, the old one goes back into use unchanged. */
    void end(Draft draft, Move move, MoveStatus status, String reasonCode, @Nullable String detail) {
        draft.expect(move.key(), move.row().resourceVersion());
        if (move.step() != MoveStep.STARTING) {
            volumes.find(move.created().volumeId())
                    .map(Volume::attachment)
                    .filter(attachment -> attachment.id().equals(move.created().attachmentId()))
                    .ifPresent(attachment -> replacement.release(draft, attachment));
            String restoreId = move.restoreId();
            if (restoreId != null) {
                jobs.abandon(draft, restoreId);
            }
        }
        ended(draft, move, new MoveEvent.Ended(status, reasonCode, detail));
    }

    private static void ended(Draft draft, Move move, MoveEvent.Ended how) {
        draft.require(new Precondition.ReleaseAll(move.key()));
        append(draft, move, how);
    }

    private static void append(Draft draft, Move move, MoveEvent event) {
        append(draft, move.key(), move.owner(), event);
    }

    private static void append(Draft draft, AggregateKey key, Owner owner, MoveEvent event) {
        draft.append(MoveEvent.CODEC.encode(key, owner, event).correlatedWith(key.id()));
    }
}
