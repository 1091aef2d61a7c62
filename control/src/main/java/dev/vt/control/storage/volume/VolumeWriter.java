package dev.vt.control.storage.volume;

import dev.vt.control.apps.env.Env;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.control.storage.volume.HomeNodePlanner.Choice;
import dev.vt.control.storage.volume.HomeNodePlanner.Pool;
import dev.vt.control.storage.volume.HomeNodePlanner.Wanted;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.manifest.Sizes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes the volume and attachment events of one org into one draft. Claims are added last, releases first, so that an
 * attachment can take what a detachment in the same batch frees. Used by one thread.
 */
final class VolumeWriter {
    private static final String NAME_SCOPE = "volume_name:";
    private static final String PATH_SCOPE = "attachment_path";
    static final String VOLUME_SCOPE = "attachment_volume";
    private static final String HOME_SCOPE = "process_volume_home";
    static final String TAKEN = "the volume is being moved, or was attached concurrently";

    private final Volumes volumes;
    private final Draft draft;
    private final String orgId;
    private final @Nullable String correlationId;
    private final Map<Dimension, Long> more = new EnumMap<>(Dimension.class);
    private final Map<String, Pool> pools = new TreeMap<>();
    private final List<Runnable> releases = new ArrayList<>();
    private final List<Runnable> claims = new ArrayList<>();
    private @Nullable List<HomeNodePlanner.Candidate> candidates;

    VolumeWriter(Volumes volumes, Draft draft, String orgId, @Nullable String correlationId) {
        this.volumes = volumes;
        this.draft = draft;
        this.orgId = orgId;
        this.correlationId = correlationId;
    }

    String orgId() {
        return orgId;
    }

    /** Keeps new volumes off these nodes. Call it before {@link #place}. */
    void exclude(Set<String> nodeIds) {
        candidates = volumes.candidates().stream()
                .filter(node -> !nodeIds.contains(node.nodeId()))
                .toList();
    }

    /** Chooses a home, counting what this draft has already placed. Refuses the draft if no pool fits. */
    Optional<Choice.Home> place(Wanted wanted) {
        List<HomeNodePlanner.Candidate> now = candidates == null ? volumes.candidates() : candidates;
        return switch (HomeNodePlanner.choose(now, wanted, volumes.limits())) {
            case Choice.None(var problem) -> {
                draft.refuse(problem);
                yield Optional.empty();
            }
            case Choice.Home home -> {
                candidates = now.stream()
                        .map(node ->
                                node.nodeId().equals(home.nodeId()) ? node.with(home.pool(), wanted.sizeBytes()) : node)
                        .toList();
                requirePool(home.nodeId(), home.pool());
                yield Optional.of(home);
            }
        };
    }

    private void requirePool(String nodeId, Pool pool) {
        pools.putIfAbsent(nodeId + "/" + pool.name(), pool);
    }

    /** Derives the file system's UUID from the volume id, so that a retried creation gives the same result. */
    static String fsUuid(String volumeId) {
        return UUID.nameUUIDFromBytes(volumeId.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** @return whether an event was added; the methods below return the same */
    boolean create(String id, Owner owner, VolumeDefinition volume) {
        if (!volumes.supported()) {
            draft.refuse(Volumes.unsupported());
            return false;
        }
        AggregateKey key = Volume.key(id);
        draft.expect(key, 0);
        boolean created = decided(
                key, owner, new VolumeState.Absent(), new VolumeCommand.Create(volume), VolumeDecider.Facts.NONE);
        if (created) {
            claims.add(() -> claimName(key, volume.name()));
            count(Dimension.MAX_VOLUMES, 1);
            count(Dimension.MAX_TOTAL_VOLUME_BYTES, volume.sizeBytes());
        }
        return created;
    }

    boolean update(Volume volume, String name, boolean backupEnabled) {
        boolean changed = decided(volume, new VolumeCommand.Update(name, backupEnabled));
        if (changed && !name.equals(volume.name())) {
            releases.add(
                    () -> draft.require(new Precondition.Release(NAME_SCOPE + orgId, volume.name(), volume.key())));
            claims.add(() -> claimName(volume.key(), name));
        }
        return changed;
    }

    boolean adopt(Volume volume, String nodeId, String pool) {
        return rehome(volume, nodeId, new VolumeCommand.Adopt(nodeId, pool));
    }

    /** Also moves the process's home claim, so that its next instance runs on the new node. */
    boolean rehome(Volume volume, String nodeId, VolumeCommand command) {
        boolean changed = decided(volume, command);
        Attachment attachment = volume.attachment();
        if (changed && attachment != null) {
            String process =
                    attachment.row().envId() + "/" + attachment.definition().processType();
            AggregateKey old = new AggregateKey("node", volume.definition().homeNodeId());
            releases.add(() -> draft.require(new Precondition.Release(HOME_SCOPE, process, old)));
            claims.add(() -> draft.require(
                    new Precondition.Claim(HOME_SCOPE, process, new AggregateKey("node", nodeId)),
                    ErrorCode.VOLUME_CONSTRAINTS_INVALID,
                    "the process has volumes on another node"));
        }
        return changed;
    }

    boolean grow(Volume volume, long sizeBytes) {
        boolean changed = decided(volume, new VolumeCommand.Resize(sizeBytes));
        if (changed) {
            long delta = sizeBytes - volume.definition().sizeBytes();
            Optional<Pool> pool = volumes.pool(volume);
            if (pool.isEmpty() || !HomeNodePlanner.takes(pool.get(), delta, volumes.limits())) {
                draft.refuse(dev.vt.kernel.Problem.of(
                        ErrorCode.POOL_LOW_SPACE,
                        "the pool of volume " + volume.name() + " does not have enough free space for "
                                + Sizes.text(delta) + " more"));
                return false;
            }
            requirePool(volume.definition().homeNodeId(), pool.get());
            count(Dimension.MAX_TOTAL_VOLUME_BYTES, delta);
        }
        return changed;
    }

    boolean delete(Volume volume, boolean immediately) {
        Attachment attachment = volume.attachment();
        boolean changed = decided(
                volume,
                new VolumeCommand.Delete(immediately),
                new VolumeDecider.Facts(attachment == null ? null : attachment.id()));
        if (changed) {
            releases.add(() -> draft.require(new Precondition.ReleaseAll(volume.key())));
            // Taking and releasing the claim in one batch rules out a concurrent attachment.
            claims.add(() -> draft.require(
                            new Precondition.Claim(VOLUME_SCOPE, volume.id(), volume.key()),
                            ErrorCode.VOLUME_IN_USE,
                            TAKEN)
                    .require(new Precondition.Release(VOLUME_SCOPE, volume.id(), volume.key())));
        }
        return changed;
    }

    boolean undelete(Volume volume) {
        boolean changed = decided(volume, new VolumeCommand.Undelete());
        if (changed) {
            claims.add(() -> claimName(volume.key(), volume.name()));
        }
        return changed;
    }

    boolean decided(Volume volume, VolumeCommand command) {
        return decided(volume, command, VolumeDecider.Facts.NONE);
    }

    private boolean decided(Volume volume, VolumeCommand command, VolumeDecider.Facts facts) {
        draft.expect(volume.key(), volume.row().resourceVersion());
        return decided(volume.key(), volume.owner(), volume.state(), command, facts);
    }

    private boolean decided(
            AggregateKey key, Owner owner, VolumeState state, VolumeCommand command, VolumeDecider.Facts facts) {
        return draft.decided(
                VolumeDecider.decide(state, command, facts),
                event -> correlated(VolumeEvent.CODEC.encode(key, owner, event)));
    }

    private NewEvent correlated(NewEvent event) {
        return correlationId == null ? event : event.correlatedWith(correlationId);
    }

    private void claimName(AggregateKey volume, String name) {
        draft.require(
                new Precondition.Claim(NAME_SCOPE + orgId, name, volume),
                ErrorCode.NAME_TAKEN,
                "the org already has a volume named " + name);
    }

    /** @param homeNodeId the volume's home node */
    boolean attach(String id, Env env, AttachmentDefinition wanted, String homeNodeId, AttachmentDecider.Facts facts) {
        AggregateKey key = Attachment.key(id);
        draft.expect(key, 0);
        boolean attached = draft.decided(
                AttachmentDecider.create(wanted, facts),
                event -> correlated(AttachmentEvent.CODEC.encode(key, env.owner(), event)));
        if (attached) {
            String process = env.id() + "/" + wanted.processType();
            claims.add(() -> draft.require(
                            new Precondition.Claim(VOLUME_SCOPE, wanted.volumeId(), key),
                            ErrorCode.VOLUME_IN_USE,
                            TAKEN)
                    .require(
                            new Precondition.Claim(PATH_SCOPE, process + wanted.mountPath(), key),
                            ErrorCode.CONCURRENT_UPDATE,
                            "another volume was mounted at this path concurrently")
                    .require(
                            new Precondition.Claim(HOME_SCOPE, process, new AggregateKey("node", homeNodeId)),
                            ErrorCode.VOLUME_CONSTRAINTS_INVALID,
                            "the process has volumes on another node"));
            count(Dimension.MAX_VOLUME_ATTACHMENTS, 1);
        }
        return attached;
    }

    /**
     * @param instanceId the instance that may be using the volume; null if there is none
     * @param last whether this is the process's last volume, so that its next one may be on another node
     */
    boolean detach(Attachment attachment, String homeNodeId, @Nullable String instanceId, boolean drain, boolean last) {
        draft.expect(attachment.key(), attachment.row().resourceVersion());
        boolean detached = draft.decided(
                AttachmentDecider.delete(attachment.row().deleted(), instanceId, drain),
                event -> correlated(AttachmentEvent.CODEC.encode(attachment.key(), attachment.owner(), event)));
        if (detached) {
            releases.add(() -> draft.require(new Precondition.ReleaseAll(attachment.key())));
            if (last) {
                String process =
                        attachment.row().envId() + "/" + attachment.definition().processType();
                releases.add(() -> draft.require(
                        new Precondition.Release(HOME_SCOPE, process, new AggregateKey("node", homeNodeId))));
            }
            count(Dimension.MAX_VOLUME_ATTACHMENTS, -1);
        }
        return detached;
    }

    private void count(Dimension dimension, long delta) {
        more.merge(dimension, delta, Long::sum);
    }

    /** Adds the claims. Nothing may be written afterwards. */
    void finish() {
        releases.forEach(Runnable::run);
        claims.forEach(Runnable::run);
        pools.forEach((key, pool) -> draft.require(new Precondition.Row("pool_usage", key, pool.lastEventId())));
        if (more.values().stream().anyMatch(delta -> delta > 0)) {
            draft.require(Quotas.more(Objects.requireNonNull(orgId), more));
        }
    }
}
