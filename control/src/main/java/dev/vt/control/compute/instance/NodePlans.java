package dev.vt.control.compute.instance;

import dev.vt.api.node.NodePlan;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.compute.workload.TaskWorkloads;
import dev.vt.control.compute.workload.WorkloadSpecs;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.transport.machineapi.Sources;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.name.Zone;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.Reasons;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the instance assignments of a node plan: every unfinished instance on the node. An instance that is told to
 * stop stays in the plan until the node reports it stopped. Thread-safe.
 */
public final class NodePlans implements Sources.Assignments {
    private static final Logger log = LoggerFactory.getLogger(NodePlans.class);

    /** Longer than an edge needs to reconnect after an outage: its backoff is at most 36 s, with jitter. */
    private static final Duration RETURNING_EDGES_DELAY = Duration.ofSeconds(45);

    private final StateReader state;
    private final EffectiveProcess processes;
    private final Function<String, Optional<List<String>>> taskCommands;
    private final Supplier<Duration> drainDelay;

    /** @param taskCommands the command of a task by its id, as {@link TaskCommands#open} returns it */
    public NodePlans(
            StateReader state,
            EffectiveProcess processes,
            Function<String, Optional<List<String>>> taskCommands,
            Supplier<Duration> drainDelay) {
        this.drainDelay = drainDelay;
        this.taskCommands = taskCommands;
        this.state = state;
        this.processes = processes;
    }

    /** Returns the assignments sorted by instance id. */
    @Override
    public List<NodePlan.Assignment> of(String nodeId) {
        return state.read(handle -> rows(handle, nodeId)).stream()
                .map(this::assignment)
                .toList();
    }

    @Override
    public long sleepPoolBytes(String nodeId) {
        return state.read(handle -> new SleepPools(processes).of(handle, nodeId))
                .reservedBytes();
    }

    private List<Row> rows(Handle handle, String nodeId) {
        Optional<Node> node = Nodes.find(handle, nodeId);
        if (node.isEmpty()) {
            return List.of();
        }
        String arch = node.get().inventoryJson().path("arch").asText("");
        return handle
                .createQuery("""
                        SELECT d.* FROM instances_desired d JOIN instances_status s ON s.id = d.id
                        WHERE d.node_id = :node AND NOT d.finished AND s.status <> 'stopped' ORDER BY d.id""")
                .bind("node", nodeId)
                .map((row, context) -> row(handle, row, arch))
                .list()
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private record Row(
            WorkloadSpecs.Allocated instance,
            EffectiveProcess.Found found,
            @Nullable String taskId,
            long generation,
            DesiredState desired,
            @Nullable String desiredReason,
            int drainGraceSeconds) {}

    /** A finished task has no command any more, and so no workload; a node needs none to stop an instance. */
    private NodePlan.Assignment assignment(Row row) {
        Optional<EffectiveProcess.Found> found = row.taskId == null
                ? Optional.of(row.found)
                : taskCommands.apply(row.taskId).map(argv -> TaskWorkloads.of(row.found, argv));
        WorkloadSpec workload =
                found.map(process -> WorkloadSpecs.of(row.instance, process)).orElse(null);
        String id = row.instance.instanceId();
        if (workload != null && mayServeReturningEdges(row, workload)) {
            return new NodePlan.Assignment(
                    id, row.generation, NodePlan.DesiredState.DRAINING, 0, workload, RETURNING_EDGES_DELAY.toMillis());
        }
        return new NodePlan.Assignment(
                id,
                row.generation,
                desired(row.desired),
                row.drainGraceSeconds,
                workload,
                row.desired == DesiredState.DRAINING ? drainDelay.get().toMillis() : null);
    }

    /**
     * Whether the instance was replaced while its node was cut off, so that an edge that was cut off with it still
     * sends it requests. An instance with a volume stops immediately, because its writes would be lost.
     */
    private static boolean mayServeReturningEdges(Row row, WorkloadSpec workload) {
        return row.desired == DesiredState.STOPPED
                && Reasons.NODE_OFFLINE.equals(row.desiredReason)
                && row.taskId == null
                && workload.mounts().isEmpty()
                && !workload.network().ports().isEmpty();
    }

    private Optional<Row> row(Handle handle, ResultSet row, String arch) throws SQLException {
        WorkloadSpecs.Allocated instance = new WorkloadSpecs.Allocated(
                row.getString("org_id"),
                row.getString("app_id"),
                row.getString("env_id"),
                row.getString("process_type"),
                row.getString("id"),
                row.getString("release_id"),
                row.getString("deploy_id"),
                row.getString("secrets_version_id"),
                row.getString("group_spec_hash"),
                row.getString("overlay_ipv6"),
                Subnet.of(Ipv6Prefix.parse(row.getString("overlay_ipv6"))).resolver(),
                row.getString("search_label") + "." + Zone.NAME,
                row.getString("driver"),
                arch,
                InstanceRows.mounts(row.getString("mounts")));
        Optional<EffectiveProcess.Found> found =
                processes.find(handle, instance.releaseId(), row.getString("env_name"), instance.processType());
        if (found.isEmpty()) {
            // The workload cannot be built without its release. Omitting it from the plan stops the instance.
            log.error(
                    "instance omitted from the node plan because its release is missing instance={} release={}",
                    instance.instanceId(),
                    instance.releaseId());
            return Optional.empty();
        }
        return Optional.of(new Row(
                instance,
                found.get(),
                row.getString("task_id"),
                row.getLong("resource_version"),
                DesiredState.of(row.getString("desired_state")),
                row.getString("desired_reason"),
                row.getInt("drain_grace_seconds")));
    }

    private static NodePlan.DesiredState desired(DesiredState desired) {
        return switch (desired) {
            case RUNNING -> NodePlan.DesiredState.RUNNING;
            case DRAINING -> NodePlan.DesiredState.DRAINING;
            case STOPPED -> NodePlan.DesiredState.STOPPED;
        };
    }
}
