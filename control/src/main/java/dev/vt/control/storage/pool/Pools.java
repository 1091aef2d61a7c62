package dev.vt.control.storage.pool;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.DataDisk;
import dev.vt.api.node.Inventory;
import dev.vt.api.node.PlannedPools;
import dev.vt.control.cluster.config.section.StorageSection;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.DiskSpace;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.pool.StoragePool.State;
import dev.vt.control.storage.pool.StoragePool.Users;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The facade for storage pools. It combines the nodes' reports, the operators' settings and what is allocated. Thread-safe. */
public final class Pools implements DiskSpace {
    private static final int ID_LENGTH = 26;

    /**
     * The volumes in one pool.
     *
     * @param version the version of the pool's {@code pool_usage} row
     */
    public record VolumeUsage(String nodeId, String pool, int count, long bytes, long version) {}

    /** @param version 0 if the node's settings were never changed */
    record StoredSettings(PoolSettings settings, int version) {
        static final StoredSettings NONE = new StoredSettings(PoolSettings.NONE, 0);
    }

    private record Usage(List<VolumeUsage> volumes, List<Disks.Usage> disks, Map<String, Vms.RootDisks> rootDisks) {}

    private final StateReader state;
    private final Heartbeats heartbeats;
    private final Supplier<StorageSection> config;
    private final Function<Handle, List<VolumeUsage>> volumes;

    public Pools(
            StateReader state,
            Heartbeats heartbeats,
            Supplier<StorageSection> config,
            Function<Handle, List<VolumeUsage>> volumes) {
        this.state = state;
        this.heartbeats = heartbeats;
        this.config = config;
        this.volumes = volumes;
    }

    /** Returns the pools of every node. */
    public List<NodePools> all() {
        return state.read(handle -> of(handle, Nodes.all(handle)));
    }

    /** Returns the pools of these nodes, in their order. */
    public List<NodePools> of(Handle handle, List<Node> nodes) {
        Usage usage = new Usage(volumes.apply(handle), Disks.usage(handle), Vms.rootDisks(handle));
        Map<String, StoredSettings> settings = settings(handle);
        return nodes.stream()
                .map(node -> of(
                        node,
                        settings.getOrDefault(node.id(), StoredSettings.NONE).settings(),
                        usage))
                .toList();
    }

    /**
     * Returns the pools of a node, and requires that their allocations and settings do not change before the draft is applied.
     *
     * @throws ProblemException {@code not_found} if there is no such node
     */
    public NodePools lock(Draft draft, String nodeId) {
        return state.read(handle -> {
            Node node = Nodes.find(handle, nodeId)
                    .filter(found -> !found.row().deleted())
                    .orElseThrow(() ->
                            new ProblemException(Problem.of(ErrorCode.NOT_FOUND, "node " + nodeId + " does not exist")
                                    .withHint("vt nodes list")));
            draft.require(new Precondition.Alive(node.key()), ErrorCode.NOT_FOUND, "the node was deleted")
                    .require(Disks.guard(handle, nodeId))
                    .expect(settingsKey(nodeId), settings(handle, nodeId).version());
            NodePools pools = of(handle, List.of(node)).getFirst();
            pools.pools()
                    .forEach(pool -> draft.require(
                            new Precondition.Row("pool_usage", nodeId + "/" + pool.name(), pool.volumesVersion())));
            return pools;
        });
    }

    @Override
    public void reserve(Draft draft, String nodeId, List<Disk> disks) {
        if (disks.isEmpty()) {
            return;
        }
        refusal(lock(draft, nodeId), disks).ifPresent(draft::refuse);
    }

    @Override
    public Map<String, Problem> refusals(List<Disk> disks) {
        Map<String, Problem> byNode = new HashMap<>();
        if (!disks.isEmpty()) {
            all().forEach(node -> refusal(node, disks).ifPresent(problem -> byNode.put(node.nodeId(), problem)));
        }
        return byNode;
    }

    private static Optional<Problem> refusal(NodePools node, List<Disk> disks) {
        Map<String, Long> bytesByPool = disks.stream()
                .collect(Collectors.groupingBy(
                        disk -> node.resolve(disk.pool()), TreeMap::new, Collectors.summingLong(Disk::sizeBytes)));
        return bytesByPool.entrySet().stream()
                .flatMap(pool -> node.refusesNew(pool.getKey(), pool.getValue()).stream())
                .findFirst();
    }

    /** Returns the pools that a node's plan lists. */
    public static List<PlannedPools.Directory> planned(Handle handle, String nodeId) {
        return settings(handle, nodeId).settings().created().stream()
                .map(pool ->
                        new PlannedPools.Directory(pool.poolId(), pool.name(), pool.path(), pool.allowRootFilesystem()))
                .toList();
    }

    static AggregateKey settingsKey(String nodeId) {
        return new AggregateKey("pool_settings", "pset" + nodeId.substring(nodeId.indexOf('_')));
    }

    static StoredSettings settings(Handle handle, String nodeId) {
        return settings(handle).getOrDefault(nodeId, StoredSettings.NONE);
    }

    private static Map<String, StoredSettings> settings(Handle handle) {
        return handle.createQuery("SELECT node_id, settings, resource_version FROM pool_settings")
                .map((row, context) -> Map.entry(
                        row.getString(1),
                        new StoredSettings(
                                RecordJson.read(Json.parse(row.getString(2)), PoolSettings.class), row.getInt(3))))
                .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    private NodePools of(Node node, PoolSettings settings, Usage usage) {
        Inventory inventory = node.inventory();
        Map<String, Definition> defined = definitions(node.id(), inventory, settings);
        String rootPool = defined.values().stream()
                .filter(pool -> pool.path() == null)
                .map(Definition::name)
                .min(Comparator.comparing((String name) -> !name.equals("default"))
                        .thenComparing(Comparator.naturalOrder()))
                .orElse("");
        Map<String, Users> users = new HashMap<>();
        Map<String, Long> versions = new HashMap<>();
        usage.volumes().stream().filter(used -> used.nodeId().equals(node.id())).forEach(used -> {
            users.merge(used.pool(), new Users(used.count(), 0, 0, used.bytes()), Users::plus);
            versions.put(used.pool(), used.version());
        });
        usage.disks().stream()
                .filter(used -> used.nodeId().equals(node.id()))
                .forEach(used -> users.merge(
                        defined.containsKey(used.pool()) ? used.pool() : rootPool,
                        new Users(0, used.count(), 0, used.bytes()),
                        Users::plus));
        Vms.RootDisks roots = usage.rootDisks().get(node.id());
        if (roots != null) {
            users.merge(rootPool, new Users(0, 0, roots.count(), roots.bytes()), Users::plus);
        }
        return new NodePools(
                node.id(),
                node.name(),
                node.state() == NodeState.Admission.ACTIVE && node.health() == NodeState.Health.ONLINE,
                inventory.drivers().stream()
                        .map(Inventory.Driver::capabilities)
                        .anyMatch(names -> names != null && names.contains(DataDisk.CAPABILITY)),
                rootPool,
                defined.values().stream()
                        .map(pool -> pool(
                                node,
                                pool,
                                settings,
                                users.getOrDefault(pool.name(), Users.NONE),
                                versions.getOrDefault(pool.name(), 0L)))
                        .toList(),
                config.get().poolOvercommitPercent());
    }

    /** @param reported null until the node has reported the pool */
    private record Definition(
            String id, String name, @Nullable String path, Inventory.@Nullable Pool reported) {}

    /** Omits a deleted pool that the node still reports. As on the node, a flag overrides a created pool of the same name. */
    private static Map<String, Definition> definitions(String nodeId, Inventory inventory, PoolSettings settings) {
        Map<String, Definition> byName = new LinkedHashMap<>();
        for (Inventory.Pool pool : inventory.pools()) {
            if (pool.poolId() == null) {
                String hash = UUID.nameUUIDFromBytes((nodeId + "/" + pool.name()).getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .replace("-", "");
                byName.put(
                        pool.name(),
                        new Definition("pool_0" + hash.substring(0, ID_LENGTH - 1), pool.name(), null, pool));
            }
        }
        for (PoolSettings.Directory pool : settings.created()) {
            Inventory.Pool reported = inventory.pools().stream()
                    .filter(each -> pool.poolId().equals(each.poolId()))
                    .findFirst()
                    .orElse(null);
            byName.putIfAbsent(pool.name(), new Definition(pool.poolId(), pool.name(), pool.path(), reported));
        }
        return byName;
    }

    private StoragePool pool(Node node, Definition pool, PoolSettings settings, Users users, long volumesVersion) {
        Inventory.Pool reported = pool.reported();
        Long free = reported == null ? null : freeBytes(node.id(), pool.name());
        return new StoragePool(
                pool.id(),
                node.id(),
                node.name(),
                pool.name(),
                pool.path(),
                reported == null ? "dir" : reported.kind(),
                reported == null ? "" : reported.method(),
                reported == null ? State.PENDING : state(reported, free),
                reported == null ? null : reported.degraded(),
                pool.name().equals(settings.defaultPool()),
                settings.disabled().contains(pool.name()),
                reported == null ? 0 : reported.capacityBytes(),
                free,
                users,
                volumesVersion);
    }

    private State state(Inventory.Pool reported, @Nullable Long free) {
        if (reported.degraded() != null) {
            return State.DEGRADED;
        }
        StorageSection limits = config.get();
        if (StoragePool.hasLessFree(free, reported.capacityBytes(), limits.poolLowPercent())) {
            return State.LOW;
        }
        return StoragePool.hasLessFree(free, reported.capacityBytes(), limits.poolWarnPercent())
                ? State.FILLING
                : State.OK;
    }

    /** Returns the free space from the node's latest heartbeat, or null if it reported none. */
    private @Nullable Long freeBytes(String nodeId, String pool) {
        return heartbeats
                .last(nodeId)
                .map(last -> last.observed().path("pools").path(pool).path("free_bytes"))
                .filter(JsonNode::isIntegralNumber)
                .map(JsonNode::asLong)
                .orElse(null);
    }
}
