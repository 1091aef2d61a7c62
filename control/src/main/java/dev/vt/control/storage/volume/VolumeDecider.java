package dev.vt.control.storage.volume;

import dev.vt.control.framework.http.Refusals;
import dev.vt.control.storage.volume.VolumeCommand.Report;
import dev.vt.control.storage.volume.VolumeState.Deleting;
import dev.vt.control.storage.volume.VolumeState.Held;
import dev.vt.control.storage.volume.VolumeState.Live;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.manifest.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides the events or the refusal for a volume command. Pure. */
final class VolumeDecider {
    /**
     * Facts from outside the volume's own state.
     *
     * @param attachmentId its attachment; null if it has none
     */
    record Facts(@Nullable String attachmentId) {
        static final Facts NONE = new Facts(null);
    }

    /** The reason code of a volume that is freed immediately, together with its backups. */
    static final String WITH_BACKUPS = "with_backups";

    /**
     * The reason code of a volume whose data was lost with its node. There is nothing to retain or free, and no report
     * will follow.
     */
    static final String NODE_DELETED = "node_deleted";

    /** The reason code that a node reports for a volume whose device is missing. */
    static final String NOT_ON_NODE = "not_on_node";

    /** The reason code of a lost volume whose backup could not be restored. */
    static final String RESTORE_FAILED = "restore_failed";

    private static final String PENDING_DETAIL =
            "waiting for the node to grow the file system, at the latest when the process next starts";

    private VolumeDecider() {}

    static Decision<VolumeEvent> decide(VolumeState state, VolumeCommand command, Facts facts) {
        return switch (command) {
            case VolumeCommand.Create(VolumeDefinition volume) ->
                state instanceof VolumeState.Absent
                        ? sized(volume.sizeBytes(), new VolumeEvent.Created(volume))
                        : Decision.refuse(ErrorCode.INVALID_STATE, "the volume already exists");
            case VolumeCommand.Update(String name, boolean backup) ->
                state instanceof Live live ? update(live.volume(), name, backup) : Decision.refuse(absent(state));
            case VolumeCommand.Resize(long size) ->
                state instanceof Live live ? resize(live, size) : Decision.refuse(absent(state));
            case VolumeCommand.Adopt(String nodeId, String pool) ->
                state instanceof Live live ? adopt(live, nodeId, pool) : Decision.refuse(absent(state));
            case VolumeCommand.Delete(boolean immediately) -> delete(state, immediately, facts);
            case VolumeCommand.Restore(String nodeId, String pool, String restoreId) ->
                hasNoData(state)
                        ? Decision.accept(new VolumeEvent.RestoreStarted(nodeId, pool, restoreId))
                        : Decision.refuse(ErrorCode.INVALID_STATE, "only a lost volume can be restored in place");
            case VolumeCommand.Undelete() -> undelete(state);
            case VolumeCommand.EndHold() ->
                state instanceof Held
                        ? Decision.accept(new VolumeEvent.StatusChanged(VolumeStatus.DELETING, null, null))
                        : Decision.unchanged();
            case VolumeCommand.Lose() -> lose(state);
            case Report report -> report(state, report);
        };
    }

    /**
     * Allowed only if the home node is deleted or reports the device missing. Otherwise two nodes could write to the
     * volume.
     */
    private static Decision<VolumeEvent> adopt(Live live, String nodeId, String pool) {
        VolumeDefinition volume = live.volume();
        if (volume.homeNodeId().equals(nodeId)
                && volume.pool().equals(pool)
                && !RESTORE_FAILED.equals(live.reasonCode())) {
            return Decision.unchanged();
        }
        boolean away =
                hasNoData(live) || (live.status() == VolumeStatus.ERROR && NOT_ON_NODE.equals(live.reasonCode()));
        return away
                ? Decision.accept(new VolumeEvent.Adopted(nodeId, pool))
                : Decision.refuse(Problem.of(
                                ErrorCode.INVALID_STATE,
                                "the volume's node " + volume.homeNodeId() + " may still use it")
                        .withHint("if that node is permanently lost: vt nodes delete " + volume.homeNodeId()
                                + " --force; to move the volume: vt volumes move " + volume.name() + " --to "
                                + nodeId));
    }

    /** A live volume stays attached, so that a restored volume can replace it. */
    private static Decision<VolumeEvent> lose(VolumeState state) {
        return switch (state) {
            case Live live ->
                isLost(live)
                        ? Decision.unchanged()
                        : Decision.accept(new VolumeEvent.StatusChanged(
                                VolumeStatus.ERROR,
                                NODE_DELETED,
                                "the volume's node was deleted; only its backups remain"));
            case Held held -> Decision.accept(gone(null));
            case Deleting deleting ->
                Decision.accept(new VolumeEvent.StatusChanged(VolumeStatus.DELETED, NODE_DELETED, null));
            case VolumeState.Absent absent -> Decision.unchanged();
            case VolumeState.Gone gone -> Decision.unchanged();
        };
    }

    static boolean hasNoData(VolumeState state) {
        return state instanceof Live live
                && (isLost(live) || (live.status() == VolumeStatus.ERROR && RESTORE_FAILED.equals(live.reasonCode())));
    }

    private static boolean isLost(Live live) {
        return live.status() == VolumeStatus.ERROR && NODE_DELETED.equals(live.reasonCode());
    }

    private static List<VolumeEvent> gone(@Nullable String why) {
        return List.of(
                new VolumeEvent.StatusChanged(VolumeStatus.DELETING, why, null),
                new VolumeEvent.StatusChanged(VolumeStatus.DELETED, NODE_DELETED, null));
    }

    private static Problem absent(VolumeState state) {
        return state instanceof VolumeState.Absent
                ? Problem.of(ErrorCode.NOT_FOUND, "the volume does not exist")
                : Refusals.deletedProblem();
    }

    private static Decision<VolumeEvent> sized(long bytes, VolumeEvent... events) {
        return bytes < VolumeDefinition.MIN_BYTES
                        || bytes > VolumeDefinition.MAX_BYTES
                        || bytes % VolumeDefinition.STEP_BYTES != 0
                ? Decision.refuse(
                        ErrorCode.INVALID_ARGUMENT,
                        "the size of a volume must be a whole number of MiB from 1 GiB to 64 TiB")
                : Decision.accept(List.of(events));
    }

    private static Decision<VolumeEvent> update(VolumeDefinition old, String name, boolean backup) {
        return old.name().equals(name) && old.backupEnabled() == backup
                ? Decision.unchanged()
                : Decision.accept(new VolumeEvent.Updated(
                        old.name().equals(name) ? null : name, old.backupEnabled() == backup ? null : backup));
    }

    private static Decision<VolumeEvent> resize(Live live, long size) {
        VolumeDefinition old = live.volume();
        if (size == old.sizeBytes()) {
            return Decision.unchanged();
        }
        if (size < old.sizeBytes()) {
            return Decision.refuse(shrinking(old.name(), old.sizeBytes()));
        }
        VolumeEvent resized = new VolumeEvent.Resized(size);
        return hasInstance(live.status())
                ? sized(
                        size,
                        resized,
                        new VolumeEvent.StatusChanged(live.status(), Volume.GROWTH_PENDING, PENDING_DETAIL))
                : sized(size, resized);
    }

    private static boolean hasInstance(VolumeStatus status) {
        return status == VolumeStatus.ATTACHING || status == VolumeStatus.IN_USE;
    }

    /** A report from before a resize, or from an agent that cannot grow volumes in use, leaves the growth pending. */
    private static Report withGrowth(VolumeDefinition volume, Report report) {
        boolean smaller = report.sizeBytes() > 0 && report.sizeBytes() < volume.sizeBytes();
        return smaller && hasInstance(report.status()) && report.reasonCode() == null
                ? new Report(report.status(), Volume.GROWTH_PENDING, PENDING_DETAIL, report.sizeBytes())
                : report;
    }

    /** Also used for a manifest that specifies a smaller size. */
    static Problem shrinking(String name, long sizeBytes) {
        return Problem.of(
                        ErrorCode.INVALID_ARGUMENT,
                        "volume " + name + " has " + Sizes.text(sizeBytes) + "; volumes cannot shrink")
                .withHint("copy what you need to a new, smaller volume");
    }

    private static Decision<VolumeEvent> delete(VolumeState state, boolean immediately, Facts facts) {
        List<VolumeEvent> events = new ArrayList<>();
        switch (state) {
            case VolumeState.Absent() -> {
                return Decision.refuse(absent(state));
            }
            case Live live -> {
                String attachment = facts.attachmentId();
                if (attachment != null) {
                    return Decision.refuse(Problem.of(ErrorCode.VOLUME_IN_USE, "the volume is attached")
                            .withHint("vt volumes detach " + attachment)
                            .withDetails(Map.of("attachment_id", attachment)));
                }
                events.add(new VolumeEvent.Deleted());
                if (isLost(live)) {
                    events.addAll(gone(immediately ? WITH_BACKUPS : null));
                    return Decision.accept(events);
                }
            }
            case Held held -> {}
            case Deleting deleting -> {
                return Decision.unchanged();
            }
            case VolumeState.Gone() -> {
                return Decision.unchanged();
            }
        }
        if (immediately) {
            events.add(new VolumeEvent.StatusChanged(VolumeStatus.DELETING, WITH_BACKUPS, null));
        }
        return Decision.accept(events);
    }

    private static Decision<VolumeEvent> undelete(VolumeState state) {
        return switch (state) {
            case VolumeState.Absent absent -> Decision.refuse(absent(state));
            case Live live -> Decision.unchanged();
            case Held held -> Decision.accept(new VolumeEvent.Undeleted());
            case Deleting deleting -> Decision.refuse(held());
            case VolumeState.Gone gone -> Decision.refuse(held());
        };
    }

    private static Problem held() {
        return Problem.of(ErrorCode.RESOURCE_DELETED, "the volume's data is no longer retained")
                .withHint("vt volumes backups list VOLUME, then: vt volumes backups restore BACKUP");
    }

    /** A report can neither revive a volume that is being freed nor delete one that is not. */
    private static Decision<VolumeEvent> report(VolumeState state, Report report) {
        return switch (state) {
            case VolumeState.Absent absent -> Decision.refuse(absent(state));
            case Live(var volume, VolumeStatus status, String reason) ->
                reported(status, reason, withGrowth(volume, report));
            case Held(var volume, VolumeStatus status, String reason) -> reported(status, reason, report);
            case Deleting deleting ->
                report.status() == VolumeStatus.DELETED
                        ? Decision.accept(new VolumeEvent.StatusChanged(VolumeStatus.DELETED, null, null))
                        : Decision.unchanged();
            case VolumeState.Gone gone -> Decision.unchanged();
        };
    }

    private static Decision<VolumeEvent> reported(VolumeStatus status, @Nullable String reason, Report report) {
        return switch (report.status()) {
            case CREATING, DELETING, DELETED -> Decision.unchanged();
            case AVAILABLE, ATTACHING, IN_USE, DETACHING, ERROR ->
                status == report.status() && Objects.equals(reason, report.reasonCode())
                        ? Decision.unchanged()
                        : Decision.accept(
                                new VolumeEvent.StatusChanged(report.status(), report.reasonCode(), report.detail()));
        };
    }
}
