package dev.vt.control.storage.volume;

import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.transport.machineapi.Sources.StatusIntake.Taken;
import dev.vt.eventlog.Actor;
import dev.vt.kernel.Decision;
import dev.vt.kernel.Problem;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives node reports on volumes. Thread-safe. */
public final class VolumeReports {
    private static final Logger log = LoggerFactory.getLogger(VolumeReports.class);
    private static final int MAX_DETAIL = 512;

    private final Volumes volumes;
    private final SystemMutations mutations;
    private final BooleanSupplier leads;

    /** @param leads whether this server is the leader */
    public VolumeReports(Volumes volumes, SystemMutations mutations, BooleanSupplier leads) {
        this.volumes = volumes;
        this.mutations = mutations;
        this.leads = leads;
    }

    /**
     * As for instances, a follower leaves a first report to the leader and forwards a repeated one.
     *
     * @param again whether this is a repeated report
     */
    public Taken report(
            String nodeId,
            String volumeId,
            String statusWord,
            @Nullable String reason,
            @Nullable String detail,
            long sizeBytes,
            boolean again) {
        Optional<VolumeStatus> status = VolumeStatus.of(statusWord);
        if (status.isEmpty()) {
            // Acknowledge it: resending would not help.
            log.warn("node reported an unknown volume status node={} volume={}", nodeId, volumeId);
            return Taken.YES;
        }
        VolumeCommand.Report report = new VolumeCommand.Report(
                status.get(), blank(reason) ? null : reason, blank(detail) ? null : cut(detail), sizeBytes);
        if (!leads.getAsBoolean() && !again) {
            return isKnown(nodeId, volumeId, report) ? Taken.YES : Taken.LATER;
        }
        return switch (append(nodeId, volumeId, report)) {
            case SystemMutations.Outcome.Applied applied -> {
                log.info("volume reported volume={} node={} status={} reason={}", volumeId, nodeId, statusWord, reason);
                yield Taken.YES;
            }
            case SystemMutations.Outcome.Unchanged unchanged -> Taken.YES;
            case SystemMutations.Outcome.Refused(Problem problem) -> {
                log.warn(
                        "volume report not stored volume={} node={} code={}",
                        volumeId,
                        nodeId,
                        problem.code().code());
                yield leads.getAsBoolean() ? Taken.FAILED : Taken.LATER;
            }
        };
    }

    private boolean isKnown(String nodeId, String volumeId, VolumeCommand.Report report) {
        return volumes.find(volumeId)
                .filter(volume -> volume.definition().homeNodeId().equals(nodeId)
                        // A larger size means that this server has yet to apply a resize.
                        && report.sizeBytes() <= volume.definition().sizeBytes()
                        && VolumeDecider.decide(volume.state(), report, VolumeDecider.Facts.NONE)
                                .equals(Decision.unchanged()))
                .isPresent();
    }

    private SystemMutations.Outcome append(String nodeId, String volumeId, VolumeCommand.Report report) {
        return mutations.run(new Actor("node", nodeId), draft -> {
            Optional<Volume> known = volumes.find(volumeId)
                    .filter(volume -> volume.definition().homeNodeId().equals(nodeId));
            // Ignore reports on unknown volumes and on volumes of other nodes.
            known.ifPresent(volume -> {
                draft.expect(volume.key(), volume.row().resourceVersion());
                draft.decided(
                        VolumeDecider.decide(volume.state(), report, VolumeDecider.Facts.NONE),
                        event -> VolumeEvent.CODEC.encode(volume.key(), volume.owner(), event));
            });
        });
    }

    private static boolean blank(@Nullable String text) {
        return text == null || text.isEmpty();
    }

    private static @Nullable String cut(@Nullable String text) {
        return text == null || text.length() <= MAX_DETAIL ? text : text.substring(0, MAX_DETAIL);
    }
}
