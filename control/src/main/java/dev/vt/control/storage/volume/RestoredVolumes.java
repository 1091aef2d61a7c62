package dev.vt.control.storage.volume;

import dev.vt.api.node.NodeHoldings.HeldVolume;
import dev.vt.api.node.PlannedVolume;
import dev.vt.control.framework.resource.Draft;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Updates the volumes of a restored log with what their nodes have. Thread-safe. */
public final class RestoredVolumes {
    private final Volumes volumes;

    public RestoredVolumes(Volumes volumes) {
        this.volumes = volumes;
    }

    /** Returns the node on which the log expects the volume; empty if it has no such volume. */
    public Optional<String> home(String volumeId) {
        return volumes.find(volumeId).map(volume -> volume.definition().homeNodeId());
    }

    /** Records the actual status of a volume that is on its home node. */
    public void align(Draft draft, HeldVolume held) {
        volumes.find(held.planned().volumeId()).ifPresent(volume -> {
            draft.expect(volume.key(), volume.row().resourceVersion());
            draft.decided(
                    VolumeDecider.decide(
                            volume.state(),
                            new VolumeCommand.Report(status(held), reason(held), null),
                            VolumeDecider.Facts.NONE),
                    event -> VolumeEvent.CODEC.encode(volume.key(), volume.owner(), event));
        });
    }

    /** Creates the volume, or changes its home if the log has it. A node knows neither the org nor the name of a volume. */
    public void adopt(Draft draft, String nodeId, HeldVolume held, @Nullable String orgId, @Nullable String name) {
        PlannedVolume planned = held.planned();
        String id = planned.volumeId();
        Volume known = volumes.find(id).orElse(null);
        String org = known == null ? orgId : known.row().orgId();
        if (org == null || (known == null && name == null)) {
            draft.refuse(Problem.of(ErrorCode.INVALID_ARGUMENT, "adopting a volume requires an org and a name")
                    .withHint("vt cluster orphans adopt " + id + " --name recovered-data"));
            return;
        }
        VolumeWriter writer = new VolumeWriter(volumes, draft, org, null);
        if (known != null) {
            writer.adopt(known, nodeId, planned.pool());
        } else {
            draft.require(
                    new Precondition.Alive(new AggregateKey("org", org)),
                    ErrorCode.NOT_FOUND,
                    "the org does not exist");
            writer.create(
                    id,
                    Owner.org(org),
                    new VolumeDefinition(
                            Objects.requireNonNull(name),
                            planned.sizeBytes(),
                            planned.filesystem(),
                            planned.fsUuid(),
                            planned.pool(),
                            true,
                            nodeId,
                            null,
                            VolumeDefinition.API,
                            null));
        }
        writer.finish();
        draft.append(VolumeEvent.CODEC.encode(
                Volume.key(id),
                known == null ? Owner.org(org) : known.owner(),
                new VolumeEvent.StatusChanged(status(held), reason(held), null)));
    }

    /** Returns the plan entry that deletes a volume which the log does not have on that node. */
    public static PlannedVolume deletion(String volumeId, long generation, String pool, long sizeBytes) {
        return new PlannedVolume(
                volumeId,
                generation,
                pool,
                sizeBytes,
                VolumeDefinition.FILESYSTEM,
                VolumeWriter.fsUuid(volumeId),
                PlannedVolume.Desired.DELETED,
                List.of());
    }

    private static VolumeStatus status(HeldVolume held) {
        return VolumeStatus.of(held.status()).orElse(VolumeStatus.ERROR);
    }

    private static @Nullable String reason(HeldVolume held) {
        return held.reason().isEmpty() ? null : held.reason();
    }
}
