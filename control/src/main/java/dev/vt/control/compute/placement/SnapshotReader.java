package dev.vt.control.compute.placement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.compute.instance.DeployLookup;
import dev.vt.control.compute.instance.EnvSelection;
import dev.vt.control.compute.instance.GroupReader;
import dev.vt.control.compute.instance.InstanceQueries;
import dev.vt.control.compute.instance.SleepPools;
import dev.vt.control.compute.instance.VolumeLookup;
import dev.vt.control.compute.policy.Policies;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.compute.reservation.AddressBlocks;
import dev.vt.control.compute.reservation.Reservations;
import dev.vt.control.compute.reservation.VmLookup;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeConditions;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.OrgView;
import dev.vt.scheduler.view.PooledMemory;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.RespreadView;
import dev.vt.scheduler.view.Snapshot;
import dev.vt.scheduler.view.VolumeView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** Reads the planner's snapshot from the core views. Thread-safe. */
public final class SnapshotReader {
    private static final Duration BOOT_FAILURE_WINDOW = Duration.ofMinutes(10);

    private final GroupReader groupReader;
    private final SleepPools sleepPools;
    private final DeployLookup deploys;
    private final SchedulerSettings settings;
    private final VolumeLookup volumes;
    private final VmLookup vms;
    private final NodeConditions conditions;

    SnapshotReader(
            EffectiveProcess processes,
            SchedulerSettings settings,
            VolumeLookup volumes,
            VmLookup vms,
            DeployLookup deploys,
            NodeConditions conditions) {
        this.conditions = conditions;
        this.vms = vms;
        this.volumes = volumes;
        this.deploys = deploys;
        this.groupReader = new GroupReader(processes, volumes, settings::strategy);
        this.settings = settings;
        this.sleepPools = new SleepPools(processes);
    }

    /** Reads every group of the cluster. */
    PlannerInput all(Handle handle) {
        return read(handle, EnvSelection.ALL);
    }

    /** Reads the groups of one environment, and all nodes. */
    public PlannerInput env(Handle handle, String envId) {
        return read(handle, EnvSelection.of(Set.of(envId)));
    }

    Set<String> lostNodes(Handle handle) {
        List<NodeView> nodes = nodes(handle, LogHead.read(handle).logTime());
        Set<String> suspected = suspectedRegions(nodes);
        return nodes.stream()
                .filter(node -> node.lost(suspected.contains(node.region())))
                .map(NodeView::id)
                .collect(Collectors.toSet());
    }

    /** Reads the groups of some environments, and all nodes. */
    PlannerInput read(Handle handle, EnvSelection envs) {
        LogHead head = LogHead.read(handle);
        Policies policies = Policies.read(handle);
        GroupReader.Groups found = groupReader.read(handle, envs, policies);
        List<GroupView> groups = found.views();
        List<NodeView> nodes = nodes(handle, head.logTime());
        return new PlannerInput(
                Snapshot.of(nodes, groups, orgs(handle), volumes(handle, groups, envs), suspectedRegions(nodes))
                        .with(
                                policies.selectVms() ? Residents.ofVms(vms.located(handle), policies) : List.of(),
                                respread(handle)),
                found.facts(),
                head.logTime(),
                head.eventId());
    }

    private RespreadView respread(Handle handle) {
        return settings.respreadAfter()
                .map(delay -> new RespreadView(
                        Nodes.changedAt(handle).entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        node -> node.getValue().plus(delay))),
                        deploys.deployingEnvs(handle)))
                .orElse(RespreadView.OFF);
    }

    /**
     * Returns the attached volumes, if any group needs them. A volume also names its holder if that is in none of the groups.
     */
    private List<VolumeView> volumes(Handle handle, List<GroupView> groups, EnvSelection envs) {
        if (groups.stream()
                .noneMatch(group -> group.spec() != null && group.spec().inPlace())) {
            return List.of();
        }
        Map<String, String> holders = GroupReader.volumeHoldersOutside(handle, envs);
        return volumes.attached(handle).stream()
                .map(volume -> new VolumeView(
                        volume.id(), volume.homeNodeId(), volume.usable(), volume.moving(), holders.get(volume.id())))
                .toList();
    }

    private static List<OrgView> orgs(Handle handle) {
        return Quotas.limited(handle).entrySet().stream()
                .map(org -> new OrgView(
                        org.getKey(), org.getValue().limits(), org.getValue().usage()))
                .toList();
    }

    private Set<String> suspectedRegions(List<NodeView> nodes) {
        Map<String, List<NodeView>> byRegion = nodes.stream().collect(Collectors.groupingBy(NodeView::region));
        return byRegion.entrySet().stream()
                .filter(region -> massSuspicion(region.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Whether more than one node, and more than the configured percentage, is suspect. That suggests a network fault.
     */
    private boolean massSuspicion(List<NodeView> nodes) {
        long silent = nodes.stream()
                .filter(node -> node.health() == NodeHealth.SUSPECT)
                .count();
        long watched = nodes.stream()
                .filter(node -> node.state() == NodeState.ACTIVE || node.state() == NodeState.DRAINING)
                .count();
        return silent > 1 && silent * 100 > watched * settings.massSuspicionPercent();
    }

    /** Returns all nodes with their reserved resources. */
    public List<NodeView> nodes(Handle handle, Instant now) {
        Map<String, Reservations.OnNode> usage = Reservations.byNode(handle);
        Map<String, Integer> bootFailures = InstanceQueries.bootFailuresByNode(handle, now.minus(BOOT_FAILURE_WINDOW));
        Map<String, Resources> incoming = vms.incoming(handle);
        Map<String, List<String>> held = Reservations.heldAddresses(handle, usage.values());
        List<Node> all = Nodes.all(handle);
        Map<String, PooledMemory> pools = sleepPools.of(handle, all);
        return all.stream()
                .flatMap(node -> Stream.ofNullable(usage.get(node.id()))
                        .map(used -> node(
                                node,
                                used,
                                bootFailures.getOrDefault(node.id(), 0),
                                held,
                                Objects.requireNonNull(pools.get(node.id())))))
                .map(node -> incoming.containsKey(node.id()) ? node.plus(incoming.get(node.id()), 1) : node)
                .toList();
    }

    private static NodeView.DriverView driver(JsonNode reported) {
        String name =
                reported.isTextual() ? reported.asText() : reported.path("name").asText();
        int disks = reported.path("max_disks").asInt();
        // The root image and the scratch disk take two slots. A driver that reports no disk limit has none.
        return new NodeView.DriverView(
                name, reported.path("overhead_bytes").asLong(), disks == 0 ? Integer.MAX_VALUE : disks - 2);
    }

    /** Returns the capabilities that at least one of the node's drivers has. */
    private static List<String> capabilities(JsonNode inventory) {
        return inventory
                .path("drivers")
                .valueStream()
                .flatMap(driver -> driver.path("capabilities").valueStream())
                .map(JsonNode::asText)
                .distinct()
                .sorted()
                .toList();
    }

    private NodeView node(
            Node node,
            Reservations.OnNode usage,
            int bootFailures,
            Map<String, List<String>> held,
            PooledMemory sleepPool) {
        JsonNode inventory = node.inventoryJson();
        String arch = inventory.path("arch").asText();

        List<NodeView.DriverView> drivers = new ArrayList<>();
        inventory.path("drivers").forEach(driver -> drivers.add(driver(driver)));
        return new NodeView(
                node.id(),
                node.name(),
                NodeState.of(node.state().wire()),
                NodeHealth.of(node.health().wire()),
                conditions.flapping(node.id()),
                conditions.clockSkew(node.id()),
                // Only an operator's fence. A lease fence stops HA VMs, and instances keep using their volumes.
                node.fenced(),
                node.drainForced(),
                node.placementLabels(),
                arch,
                drivers,
                capabilities(inventory),
                new Resources(
                        inventory.path("cpu_millis").asLong(),
                        inventory.path("memory_bytes").asLong(),
                        inventory.path("disk_bytes").asLong()),
                usage.reserved().minus(new Resources(0, sleepPool.savedBytes(), 0)),
                usage.instances(),
                bootFailures,
                AddressBlocks.from(node.overlayIpv6(), usage.nextAddress(), held),
                sleepPool,
                node.region(),
                node.cutOff());
    }
}
