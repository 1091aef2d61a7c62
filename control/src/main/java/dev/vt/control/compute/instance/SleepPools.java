package dev.vt.control.compute.instance;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.scheduler.view.PooledMemory;
import dev.vt.scheduler.view.Resources;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** Derives from their releases which instances may sleep, and the memory that they share on each node. Thread-safe. */
public final class SleepPools {
    private final EffectiveProcess processes;

    public SleepPools(EffectiveProcess processes) {
        this.processes = processes;
    }

    private record Member(String id, String nodeId, long bytes) {}

    private record ProcessKey(String releaseId, String envName, String processType) {}

    /** Returns the ids of the instances that may sleep. */
    public Set<String> instanceIds(Handle handle) {
        return members(handle, "").map(Member::id).collect(Collectors.toSet());
    }

    /** Returns the pool of each of these nodes, by node id. */
    public Map<String, PooledMemory> of(Handle handle, List<Node> nodes) {
        ClusterConfig config = ConfigWatch.asOf(handle);
        Map<String, PooledMemory> pools = new HashMap<>();
        for (Node node : nodes) {
            Resources physical =
                    new Resources(0, node.inventoryJson().path("memory_bytes").asLong(), 0);
            long limit = SchedulerSettings.allocatableMemory(config, physical)
                    * config.scheduler().sleepPoolPercent()
                    / 100;
            pools.put(node.id(), new PooledMemory(limit, 0, 0));
        }
        members(handle, nodes.size() == 1 ? nodes.getFirst().id() : "")
                .forEach(member -> pools.computeIfPresent(member.nodeId(), (id, pool) -> pool.plus(member.bytes())));
        return pools;
    }

    public PooledMemory of(Handle handle, String nodeId) {
        return Nodes.find(handle, nodeId)
                .map(node -> of(handle, List.of(node)).get(nodeId))
                .orElse(PooledMemory.UNSHARED);
    }

    /**
     * Every status of an environment calls this, so it reads rows of instances only for the releases that sleep.
     *
     * @param nodeId empty for all nodes
     */
    private Stream<Member> members(Handle handle, String nodeId) {
        Set<ProcessKey> sleeping =
                handle.createQuery("""
                        SELECT DISTINCT release_id, env_name, process_type FROM instances_desired
                        WHERE NOT finished AND task_id IS NULL AND (:node = '' OR node_id = :node)""").bind("node", nodeId).map((row, context) -> process(row)).list().stream()
                        .filter(process -> processes
                                .find(handle, process.releaseId(), process.envName(), process.processType())
                                .filter(found -> found.process().sleepAfterSeconds() > 0)
                                .isPresent())
                        .collect(Collectors.toSet());
        if (sleeping.isEmpty()) {
            return Stream.empty();
        }
        return handle
                .createQuery("""
                        SELECT id, d.node_id, d.memory_bytes + d.overhead_bytes, d.release_id, d.env_name, d.process_type
                        FROM instances_desired d JOIN instances_status s USING (id)
                        WHERE NOT d.finished AND d.task_id IS NULL AND s.status <> 'stopped' AND (:node = '' OR d.node_id = :node)
                          AND d.release_id = ANY(:releases)""")
                .bind("node", nodeId)
                .bindArray(
                        "releases",
                        String.class,
                        sleeping.stream().map(ProcessKey::releaseId).toList())
                .map((row, context) ->
                        Map.entry(process(row), new Member(row.getString(1), row.getString(2), row.getLong(3))))
                .list()
                .stream()
                .filter(member -> sleeping.contains(member.getKey()))
                .map(Map.Entry::getValue);
    }

    private static ProcessKey process(ResultSet row) throws SQLException {
        return new ProcessKey(row.getString("release_id"), row.getString("env_name"), row.getString("process_type"));
    }
}
