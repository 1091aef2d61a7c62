package dev.vt.control.storage.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.cluster.backupstore.StoreLocality;
import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.cluster.config.section.StorageSection;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.placement.WorkloadRegions;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.pool.NodePools;
import dev.vt.control.storage.pool.Pools;
import dev.vt.control.storage.pool.StoragePool;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.manifest.EffectiveManifest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The facade for volumes and attachments: queries, and the changes that deploys and restores make. Thread-safe. */
public final class Volumes {
    /** The cluster feature level that introduced volumes. */
    private static final int LEVEL = 2;

    private final StateReader state;
    private final Instances instances;
    private final Pools pools;
    private final Supplier<StorageSection> config;
    private final IntSupplier featureLevel;
    private final Recovery recovery;
    private final WorkloadRegions regions;

    public Volumes(
            StateReader state,
            Instances instances,
            Pools pools,
            Supplier<StorageSection> config,
            IntSupplier featureLevel,
            Recovery recovery,
            WorkloadRegions regions) {
        this.regions = regions;
        this.state = state;
        this.instances = instances;
        this.pools = pools;
        this.config = config;
        this.featureLevel = featureLevel;
        this.recovery = recovery;
    }

    /** Supplies a volume's recovery figures: the age of its latest backup and the duration of a restore. */
    public interface Recovery {
        ObjectNode of(Handle handle, String volumeId);
    }

    /** Whether every server supports volumes. */
    boolean supported() {
        return featureLevel.getAsInt() >= LEVEL;
    }

    static Problem unsupported() {
        return Problem.of(ErrorCode.NOT_SUPPORTED, "not all servers support volumes yet")
                .withHint("finish upgrading the servers");
    }

    /** Returns the volume even if it is deleted. */
    public Optional<Volume> find(OrgScope org, String id) {
        return find(id).filter(volume -> org.orgId().equals(volume.row().orgId()));
    }

    public Optional<Volume> find(String id) {
        return state.read(handle -> find(handle, id));
    }

    static Optional<Volume> find(Handle handle, String id) {
        return handle.createQuery("SELECT * FROM volumes WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Volume.of(row, holder(handle, id)))
                .findOne();
    }

    /** Returns the definition of a volume, even if it is deleted. Core projections may call this. */
    public static Optional<VolumeDefinition> definition(Handle handle, String id) {
        return handle.createQuery("SELECT * FROM volumes WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Volume.of(row, null).definition())
                .findOne();
    }

    /** Returns the live volumes whose home is the node, sorted by id. */
    public static List<Volume> onNode(Handle handle, String nodeId, int limit) {
        Map<String, Attachment> attachments = handle.createQuery("""
                        SELECT a.* FROM attachments a JOIN volumes v ON v.id = a.volume_id
                        WHERE v.home_node_id = :node AND a.deleted_at IS NULL""")
                .bind("node", nodeId)
                .map((row, context) -> Attachment.of(row))
                .collect(Collectors.toMap(attachment -> attachment.definition().volumeId(), attachment -> attachment));
        return handle.createQuery("""
                        SELECT * FROM volumes WHERE home_node_id = :node AND status <> 'deleted' AND deleted_at IS NULL
                        ORDER BY id LIMIT :limit""")
                .bind("node", nodeId)
                .bind("limit", limit)
                .map((row, context) -> Volume.of(row, attachments.get(row.getString("id"))))
                .list();
    }

    /**
     * Returns those of the given volumes whose data is freed, and that were deleted before the given time or together with their backups.
     * Sorted by id.
     */
    public static List<String> freedAmong(Handle handle, List<String> ids, Instant deletedBefore, int limit) {
        return handle.createQuery("""
                        SELECT id FROM volumes WHERE id = ANY(:ids) AND status = 'deleted' AND (deleted_at < :before OR erased)
                        ORDER BY id LIMIT :limit""")
                .bindArray("ids", String.class, ids)
                .bind("before", deletedBefore.atOffset(ZoneOffset.UTC))
                .bind("limit", limit)
                .mapTo(String.class)
                .list();
    }

    private static @Nullable Attachment holder(Handle handle, String volumeId) {
        return handle.createQuery("SELECT * FROM attachments WHERE volume_id = :volume AND deleted_at IS NULL")
                .bind("volume", volumeId)
                .map((row, context) -> Attachment.of(row))
                .findOne()
                .orElse(null);
    }

    static Volume of(Handle handle, java.sql.ResultSet row) throws java.sql.SQLException {
        return Volume.of(row, holder(handle, row.getString("id")));
    }

    public Optional<Attachment> attachment(OrgScope org, String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM attachments WHERE org_id = :org AND id = :id")
                .bind("org", org.orgId())
                .bind("id", id)
                .map((row, context) -> Attachment.of(row))
                .findOne());
    }

    /** Returns the live attachments of an environment, sorted by id. */
    List<Attachment> attachments(String envId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM attachments WHERE env_id = :env AND deleted_at IS NULL ORDER BY id")
                .bind("env", envId)
                .map((row, context) -> Attachment.of(row))
                .list());
    }

    /** Returns the process types of an environment that have volumes. Each can have at most one instance. */
    public Set<String> processesWithVolumes(String envId) {
        Set<String> out = new HashSet<>();
        attachments(envId).forEach(attachment -> out.add(attachment.definition().processType()));
        return out;
    }

    /** Returns the current state that {@link VolumePlanner} compares a manifest with. */
    public VolumePlanner.Present present(String envId) {
        return state.read(handle -> new VolumePlanner.Present(
                handle.createQuery("""
                                SELECT * FROM volumes v WHERE v.deleted_at IS NULL
                                  AND ((v.env_id = :env AND v.manifest_name IS NOT NULL)
                                    OR EXISTS (SELECT 1 FROM attachments a
                                      WHERE a.volume_id = v.id AND a.env_id = :env AND a.deleted_at IS NULL))
                                ORDER BY v.id""")
                        .bind("env", envId)
                        .map((row, context) -> of(handle, row))
                        .list(),
                attachments(envId)));
    }

    /** Returns the undeleted volumes that belong to an environment or are attached in it, sorted by id. */
    public List<Volume> ownedOrAttached(String envId) {
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM volumes WHERE deleted_at IS NULL AND (env_id = :env
                          OR id IN (SELECT volume_id FROM attachments WHERE env_id = :env AND deleted_at IS NULL))
                        ORDER BY id""")
                .bind("env", envId)
                .map((row, context) -> of(handle, row))
                .list());
    }

    /** Returns the nodes and their pools as candidate homes, sorted by id. */
    List<HomeNodePlanner.Candidate> candidates() {
        return state.read(handle -> {
            List<Node> nodes = Nodes.all(handle);
            List<NodePools> all = pools.of(handle, nodes);
            return IntStream.range(0, nodes.size())
                    .mapToObj(i -> candidate(nodes.get(i), all.get(i)))
                    .toList();
        });
    }

    private static HomeNodePlanner.Candidate candidate(Node node, NodePools own) {
        String arch = node.inventory().arch();

        List<HomeNodePlanner.Pool> pools = own.pools().stream()
                .filter(pool -> pool.state() != StoragePool.State.PENDING)
                .map(pool -> new HomeNodePlanner.Pool(
                        pool.name(),
                        pool.capacityBytes(),
                        pool.users().bytes(),
                        pool.freeBytes(),
                        pool.state() == StoragePool.State.DEGRADED,
                        pool.volumesVersion(),
                        pool.disabled(),
                        own.isAutomatic(pool)))
                .toList();
        return new HomeNodePlanner.Candidate(
                node.id(),
                own.acceptsWork(),
                node.region(),
                arch,
                node.placementLabels(),
                node.allocatable().memoryBytes(),
                pools);
    }

    /** Returns what the volumes of each pool have allocated. */
    public static List<Pools.VolumeUsage> poolUsage(Handle handle) {
        return handle.createQuery("SELECT node_id, pool, volumes, allocated_bytes, last_event_id FROM pool_usage")
                .map((row, context) -> new Pools.VolumeUsage(
                        row.getString(1), row.getString(2), row.getInt(3), row.getLong(4), row.getLong(5)))
                .list();
    }

    Optional<HomeNodePlanner.Pool> pool(Volume volume) {
        return candidates().stream()
                .filter(node -> node.nodeId().equals(volume.definition().homeNodeId()))
                .flatMap(node -> node.pools().stream())
                .filter(pool -> pool.name().equals(volume.definition().pool()))
                .findFirst();
    }

    /** Whether the node is active and online and has this pool. */
    boolean hasPool(String nodeId, String pool) {
        return candidates().stream()
                .filter(node -> node.nodeId().equals(nodeId) && node.acceptsWork())
                .flatMap(node -> node.pools().stream())
                .anyMatch(each -> each.name().equals(pool));
    }

    HomeNodePlanner.Limits limits() {
        StorageSection now = config.get();
        return new HomeNodePlanner.Limits(now.poolOvercommitPercent(), now.poolLowPercent());
    }

    ObjectNode json(Volume volume) {
        return state.read(handle -> json(handle, volume));
    }

    ObjectNode json(Handle handle, Volume volume) {
        return RecordJson.write(VolumeResponse.of(
                volume,
                home(handle, volume).map(Node::region).orElse(""),
                config.get().undeleteWithin(),
                recovery.of(handle, volume.id())));
    }

    /** Returns the region of a new volume that names none; empty in a cluster without regions. */
    public String defaultRegion() {
        return regions.byDefault().stream().findFirst().orElse("");
    }

    WorkloadRegions regions() {
        return regions;
    }

    /** Returns the region in which the volume's data must stay; the empty string if its node has none. */
    public Optional<String> region(Volume volume) {
        return state.read(handle -> home(handle, volume)).flatMap(Node::homeRegion);
    }

    private static Optional<Node> home(Handle handle, Volume volume) {
        return Nodes.find(handle, volume.definition().homeNodeId());
    }

    StorageSection settings() {
        return config.get();
    }

    /** Returns an instance that may be using the volume because it is not known to have stopped, or null. */
    @Nullable
    String user(String volumeId) {
        return instances.holding(volumeId).orElse(null);
    }

    /** The state of a volume's node and pool, which decides whether a job can start. */
    public record Condition(boolean nodeOnline, boolean poolLow) {}

    public Condition condition(Volume volume) {
        Optional<HomeNodePlanner.Candidate> home = candidates().stream()
                .filter(node -> node.nodeId().equals(volume.definition().homeNodeId()))
                .findFirst();
        boolean low = home.stream()
                .flatMap(node -> node.pools().stream())
                .filter(pool -> pool.name().equals(volume.definition().pool()))
                .anyMatch(pool -> HomeNodePlanner.isLow(pool, limits()));
        return new Condition(onlineHomes().contains(volume.definition().homeNodeId()), low);
    }

    /**
     * Returns the nodes that can run jobs on their volumes. This includes draining and degraded nodes, which accept no
     * new volumes but need backups most.
     */
    public Set<String> onlineHomes() {
        return state.read(Nodes::all).stream()
                .filter(node ->
                        node.state() != NodeState.Admission.REVOKED && node.health() != NodeState.Health.OFFLINE)
                .map(Node::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the volumes of all orgs that are not deleted, sorted by id, without their attachments. */
    public List<Volume> all() {
        return state.read(handle -> handle.createQuery("SELECT * FROM volumes WHERE deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Volume.of(row, null))
                .list());
    }

    List<ActiveProblem> problems() {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM volumes WHERE status = 'error' AND deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Volume.of(row, null))
                .map(volume -> ActiveProblem.error(
                        "volume_error",
                        volume.subject(),
                        "volume " + volume.name() + " has an error",
                        ActiveProblem.cause(volume.detail(), volume.reasonCode()),
                        VolumeDecider.NODE_DELETED.equals(volume.reasonCode())
                                ? "vt nodes restore " + volume.definition().homeNodeId()
                                : "vt volumes describe " + volume.id()))
                .list());
    }

    /** Turns the scheduled backups of a volume on or off. */
    public void enableBackups(Draft draft, Volume volume, boolean enabled) {
        VolumeWriter writer = new VolumeWriter(
                this, draft, Objects.requireNonNull(volume.row().orgId()), null);
        writer.update(volume, volume.name(), enabled);
        writer.finish();
    }

    /** A volume that the batch creates. */
    public record CreatedVolume(String volumeId, String nodeId) {}

    /**
     * Adds a new volume for a restore to the draft. Returns empty if the draft is refused.
     *
     * @param fsUuid the UUID of the restored file system
     * @param nodeId the required node; null to choose as for a blank volume
     */
    public Optional<CreatedVolume> forRestore(
            Draft draft,
            Owner owner,
            String name,
            long sizeBytes,
            String fsUuid,
            String restoreId,
            String sourceId,
            @Nullable String nodeId) {
        Set<String> allowed = nodeId != null ? Set.of() : regionsForRestore(sourceId);
        String id = draft.newId("vol");
        VolumeWriter writer = new VolumeWriter(this, draft, Objects.requireNonNull(owner.orgId()), restoreId);
        String wantedNode =
                nodeId != null ? nodeId : nodeOfNeighbours(sourceId, sizeBytes).orElse(null);
        Optional<HomeNodePlanner.Choice.Home> home = writer.place(
                new HomeNodePlanner.Wanted(sizeBytes, wantedNode, List.of(), 0, List.of()).within(allowed));
        Optional<CreatedVolume> made = home.filter(found -> writer.create(
                        id,
                        owner,
                        new VolumeDefinition(
                                name,
                                sizeBytes,
                                VolumeDefinition.FILESYSTEM,
                                fsUuid,
                                found.pool().name(),
                                true,
                                found.nodeId(),
                                restoreId,
                                VolumeDefinition.API,
                                null)))
                .map(found -> new CreatedVolume(id, found.nodeId()));
        writer.finish();
        return made;
    }

    /**
     * Returns the node of a volume whose environment has further volumes there, if it can take a copy. A process may need them together,
     * so a copy on another node could not replace the volume.
     */
    private Optional<String> nodeOfNeighbours(String volumeId, long sizeBytes) {
        Volume volume = find(volumeId).orElse(null);
        if (volume == null || !(volume.attachment() instanceof Attachment attachment)) {
            return Optional.empty();
        }
        String nodeId = volume.definition().homeNodeId();
        boolean hasNeighbours = attachments(
                        Objects.requireNonNull(attachment.row().envId()))
                .stream()
                .flatMap(other -> find(other.definition().volumeId()).stream())
                .anyMatch(other -> !other.id().equals(volumeId)
                        && other.definition().homeNodeId().equals(nodeId));
        HomeNodePlanner.Wanted there = new HomeNodePlanner.Wanted(sizeBytes, nodeId, List.of(), 0, List.of());
        return hasNeighbours
                        && HomeNodePlanner.choose(candidates(), there, limits()) instanceof HomeNodePlanner.Choice.Home
                ? Optional.of(nodeId)
                : Optional.empty();
    }

    Set<String> regionsForRestore(String sourceId) {
        return regions.byDefault().isEmpty()
                ? Set.of()
                : find(sourceId).flatMap(this::region).map(Set::of).orElseGet(regions::byDefault);
    }

    /** Records that a lost volume is still lost. It can be restored again, adopted or deleted. */
    public void restoreFailed(Draft draft, String volumeId, String restoreId, String cause) {
        find(volumeId)
                .filter(volume -> !volume.made()
                        && !volume.isLost()
                        && restoreId.equals(volume.definition().restoreId()))
                .ifPresent(volume -> {
                    VolumeWriter writer = new VolumeWriter(
                            this, draft, Objects.requireNonNull(volume.row().orgId()), restoreId);
                    writer.decided(
                            volume,
                            new VolumeCommand.Report(
                                    VolumeStatus.ERROR,
                                    VolumeDecider.RESTORE_FAILED,
                                    "its backup was not restored: " + cause));
                    writer.finish();
                });
    }

    /** Marks a restored volume available, without waiting for its node's volume report. */
    public void filled(Draft draft, String volumeId, String restoreId) {
        find(volumeId).filter(volume -> !volume.made()).ifPresent(volume -> {
            VolumeWriter writer = new VolumeWriter(
                    this, draft, Objects.requireNonNull(volume.row().orgId()), restoreId);
            writer.decided(volume, new VolumeCommand.Report(VolumeStatus.AVAILABLE, null, null));
            writer.finish();
        });
    }

    /** Frees the volume of a failed restore. */
    public void discard(Draft draft, String volumeId, String restoreId) {
        find(volumeId).filter(volume -> !volume.made()).ifPresent(volume -> free(draft, volume, restoreId));
    }

    /** Whether a user has undeleted the volume, and nothing uses it. */
    public static boolean isRecovered(Handle handle, String volumeId) {
        return holder(handle, volumeId) == null
                && handle.select("""
                        SELECT EXISTS (SELECT 1 FROM log.events
                          WHERE aggregate_type = 'volume' AND aggregate_id = ? AND event_type = 'volume.undeleted')""", volumeId).mapTo(Boolean.class).one();
    }

    /** Adds the next step towards an environment without volumes. */
    public void release(Draft draft, Env env, boolean immediately) {
        ownedOrAttached(env.id()).stream().findFirst().ifPresent(volume -> release(draft, volume.id(), immediately));
    }

    /**
     * Adds the next step towards deleting the only volume of a process: it stops the process and detaches the volume, or else deletes the volume.
     *
     * @param immediately whether to skip the period in which it can be undeleted
     */
    public void release(Draft draft, String volumeId, boolean immediately) {
        find(volumeId).filter(volume -> !volume.row().deleted()).ifPresent(volume -> {
            VolumeWriter writer = new VolumeWriter(
                    this, draft, Objects.requireNonNull(volume.row().orgId()), null);
            Attachment attachment = volume.attachment();
            if (attachment == null) {
                writer.delete(volume, immediately);
            } else {
                writer.detach(attachment, volume.definition().homeNodeId(), user(volume.id()), true, true);
            }
            writer.finish();
        });
    }

    /** Frees the volume of a restore, even if its node has reported it available. */
    public void free(Draft draft, String volumeId, String restoreId) {
        find(volumeId).ifPresent(volume -> free(draft, volume, restoreId));
    }

    private void free(Draft draft, Volume volume, String restoreId) {
        if (volume.attachment() != null) {
            // The user who attached it must delete it: a refusal here would prevent the restore from ending.
            return;
        }
        VolumeWriter writer = new VolumeWriter(
                this, draft, Objects.requireNonNull(volume.row().orgId()), restoreId);
        writer.delete(volume, true);
        writer.finish();
    }

    /** Returns the volumes attached to a process type. */
    List<AttachmentDecider.Neighbour> neighbours(List<Attachment> of, String processType) {
        List<AttachmentDecider.Neighbour> out = new ArrayList<>();
        for (Attachment attachment : of) {
            if (attachment.definition().processType().equals(processType)) {
                find(attachment.definition().volumeId())
                        .ifPresent(volume -> out.add(new AttachmentDecider.Neighbour(
                                volume.id(),
                                volume.definition().homeNodeId(),
                                volume.definition().fsUuid(),
                                attachment.definition().mountPath())));
            }
        }
        return out;
    }

    /**
     * The parameters of a deploy that affect volumes.
     *
     * @param replicas the desired replicas, by process type
     */
    public record Deployed(
            EffectiveManifest manifest, ReleaseImages images, Map<String, Integer> replicas, String deployId) {
        public Deployed {
            replicas = Map.copyOf(replicas);
        }
    }

    /** Adds the events and claims of the planned actions to a draft. */
    public void apply(Draft draft, Env env, List<VolumeAction> actions, Deployed deployed) {
        if (!actions.isEmpty()) {
            new DeployedVolumes(this, draft, env, deployed, appName(env)).apply(actions);
        }
    }

    List<String> namesStartingWith(String orgId, String prefix) {
        return state.read(handle -> handle.select(
                        "SELECT name FROM volumes WHERE org_id = ? AND starts_with(name, ?) AND deleted_at IS NULL",
                        orgId,
                        prefix)
                .mapTo(String.class)
                .list());
    }

    private String appName(Env env) {
        String appId = Objects.requireNonNull(env.row().appId());
        return Objects.requireNonNull(
                state.read(handle -> Apps.namesById(handle, List.of(appId))).get(appId));
    }

    /** Returns the creation time, by id, of each existing volume that has backups enabled. */
    public static Map<String, Instant> createdAtOfBackupEnabled(Handle handle) {
        return handle.createQuery("SELECT id, created_at FROM volumes WHERE backup_enabled AND deleted_at IS NULL")
                .map((row, context) -> Map.entry(row.getString("id"), AggregateRow.instant(row, "created_at")))
                .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** Adds the volumes of a process before its first deploy, in a region and on none of the excluded nodes. */
    public void createApart(
            Draft draft, Env env, Release release, String process, String region, Set<String> excludedNodes) {
        EffectiveManifest manifest = release.manifest().effective(env.name());
        List<VolumeAction> actions = VolumePlanner.plan(
                        manifest, present(env.id()), new VolumePlanner.Scope(Set.of(process), false, false))
                .actions();
        DeployedVolumes added = new DeployedVolumes(
                this, draft, env, new Deployed(manifest, release.images(), Map.of(), release.id()), appName(env));
        added.restrict(regions.byDefault().isEmpty() ? Set.of() : Set.of(region), excludedNodes);
        added.apply(
                actions.stream().filter(VolumeAction.Create.class::isInstance).toList());
    }

    /** Adds the volumes that a deploy of the release would create, and grows those that it would grow. Attaches none. */
    void prepare(Draft draft, Env env, Release release) {
        EffectiveManifest manifest = release.manifest().effective(env.name());
        VolumePlanner.Scope scope = new VolumePlanner.Scope(manifest.processes().keySet(), true, false);
        apply(
                draft,
                env,
                VolumePlanner.plan(manifest, present(env.id()), scope).actions().stream()
                        .filter(action -> action instanceof VolumeAction.Create || action instanceof VolumeAction.Grow)
                        .toList(),
                new Deployed(manifest, release.images(), Map.of(), release.id()));
    }

    public static Optional<Volume> findLive(Handle handle, String id) {
        return handle.select("SELECT * FROM volumes WHERE id = ? AND deleted_at IS NULL", id)
                .map((row, _) -> of(handle, row))
                .findOne();
    }

    public void grow(Draft draft, Env env, List<Volume> volumes, long sizeBytes) {
        VolumeWriter writer =
                new VolumeWriter(this, draft, Objects.requireNonNull(env.row().orgId()), null);
        volumes.stream()
                .filter(volume -> volume.definition().sizeBytes() < sizeBytes)
                .forEach(volume -> writer.grow(volume, sizeBytes));
        writer.finish();
    }

    /** Returns why the data of a new volume would not outlast the machines. Tenants read it, so it names no location. */
    public Optional<String> backupWarning() {
        List<String> stores = state.read(ConfigWatch::asOf).backup().stores();
        String fix = "; an operator can add one with: vt backups setup s3:https://HOST/BUCKET";
        if (stores.isEmpty()) {
            return Optional.of("volumes are not backed up, because the cluster has no backup store" + fix);
        }
        return StoreLocality.firstIsOnThisMachine(stores)
                ? Optional.of(
                        "backups would be lost with the server's machine, because they go to no store outside it" + fix)
                : Optional.empty();
    }
}
