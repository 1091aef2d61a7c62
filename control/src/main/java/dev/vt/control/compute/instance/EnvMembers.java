package dev.vt.control.compute.instance;

import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.manifest.ProcessSpec;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jdbi.v3.core.Handle;

/** Queries the unfinished instances of environments across all nodes, for planning the overlay network. Thread-safe. */
public final class EnvMembers {
    private final EffectiveProcess processes;

    public EnvMembers(EffectiveProcess processes) {
        this.processes = processes;
    }

    /**
     * An instance with its address.
     *
     * @param ready whether it is desired running and reported ready
     * @param ports the ports that its process type declares
     * @param searchLabel the {@code <env>.<app>.<org>} of its DNS search domain
     */
    public record Placed(
            String instanceId,
            String envId,
            String processType,
            String address,
            boolean ready,
            List<Integer> ports,
            String searchLabel,
            List<String> aliases) {
        public Placed {
            aliases = List.copyOf(aliases);
            ports = List.copyOf(ports);
        }
    }

    /** Returns the ids of the environments with an unfinished instance on this node, sorted. */
    public List<String> envsOf(Handle handle, String nodeId) {
        return handle.createQuery("SELECT DISTINCT env_id FROM instances_desired"
                        + " WHERE node_id = :node AND NOT finished ORDER BY env_id")
                .bind("node", nodeId)
                .mapTo(String.class)
                .list();
    }

    /** Returns the unfinished instances of the environments, sorted by id. */
    public List<Placed> of(Handle handle, List<String> envIds) {
        return envIds.isEmpty()
                ? List.of()
                : handle.createQuery("""
                                SELECT d.id, d.env_id, d.task_id, d.process_type, d.overlay_ipv6, d.desired_state, d.release_id, d.env_name,
                                  d.search_label, s.status
                                FROM instances_desired d JOIN instances_status s ON s.id = d.id
                                WHERE d.env_id = ANY(:envs) AND NOT d.finished ORDER BY d.id""")
                        .bindArray("envs", String.class, envIds)
                        .map((row, context) -> placed(handle, row))
                        .list();
    }

    /** Where an instance runs or ran. */
    public record Location(String envId, String nodeId) {}

    public Optional<Location> locate(Handle handle, String instanceId) {
        return handle.createQuery("SELECT env_id, node_id FROM instances_desired WHERE id = :id")
                .bind("id", instanceId)
                .map((row, context) -> new Location(row.getString("env_id"), row.getString("node_id")))
                .findOne();
    }

    /** Returns the nodes that have an unfinished instance in one of these environments. */
    public Set<String> nodesOf(Handle handle, List<String> envIds) {
        return envIds.isEmpty()
                ? Set.of()
                : new TreeSet<>(handle.createQuery(
                                "SELECT DISTINCT node_id FROM instances_desired WHERE NOT finished AND env_id IN (<envs>)")
                        .bindList("envs", envIds)
                        .mapTo(String.class)
                        .list());
    }

    private Placed placed(Handle handle, ResultSet row) throws SQLException {
        String taskId = row.getString("task_id");
        if (taskId != null) {
            // A task gets its own process type, so that no DNS name, route or policy of the real process includes it.
            return new Placed(
                    row.getString("id"),
                    row.getString("env_id"),
                    taskId.replace('_', '-'),
                    row.getString("overlay_ipv6"),
                    false,
                    List.of(),
                    row.getString("search_label"),
                    List.of());
        }
        Optional<EffectiveProcess.Found> process = processes.find(
                handle, row.getString("release_id"), row.getString("env_name"), row.getString("process_type"));
        return new Placed(
                row.getString("id"),
                row.getString("env_id"),
                row.getString("process_type"),
                row.getString("overlay_ipv6"),
                row.getString("desired_state").equals("running")
                        && row.getString("status").equals("ready"),
                process.map(found -> found.process().ports().stream()
                                .map(ProcessSpec.Port::internal)
                                .toList())
                        .orElse(List.of()),
                row.getString("search_label"),
                process.map(found -> found.process().settings().aliases()).orElse(List.of()));
    }
}
