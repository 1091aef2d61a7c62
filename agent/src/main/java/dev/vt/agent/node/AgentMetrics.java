package dev.vt.agent.node;

import dev.vt.agent.boot.SnapshotStarts;
import dev.vt.agent.boot.StandbyVms;
import dev.vt.agent.instance.Instances;
import dev.vt.agent.instance.Phase;
import dev.vt.agent.pool.Pool;
import dev.vt.kernel.DiskUsage;
import dev.vt.runtime.channel.GuestMetrics;
import dev.vt.telemetry.Exposition;
import java.util.List;
import java.util.Locale;

/** Renders the node's observed state as metrics. It stores nothing. Runs on the thread of a scrape or an export. */
final class AgentMetrics {
    private final Exposition out = new Exposition(AgentFamilies.ALL);

    private AgentMetrics() {}

    /** Returns the metrics in the Prometheus text format. */
    static String scrape(ObservedState node, long connectedServers) {
        return new AgentMetrics().render(node, connectedServers);
    }

    private String render(ObservedState node, long connectedServers) {
        out.add(AgentFamilies.BUILD_INFO, 1, AgentVersion.TEXT);
        out.add(AgentFamilies.SERVERS_CONNECTED, connectedServers);
        node.problems().keySet().forEach(code -> out.add(AgentFamilies.CONDITIONS, 1, code));
        node.hostNetwork()
                .ifPresent(network -> network.repairCounts()
                        .forEach((part, count) -> out.add(AgentFamilies.NETWORK_REPAIRS, count, part)));
        List<Instances.View> instances = node.instances().views();
        List<Instances.View> vms = node.vms().views();
        addPhases("instance", instances);
        addPhases("vm", vms);
        addGuestMemory("instance", instances);
        addGuestMemory("vm", vms);
        addStarts(node.snapshots().counts(), node.standbys().counts());
        DiskUsage disk = node.disk();
        out.add(AgentFamilies.DISK_BYTES, disk.totalBytes(), "capacity");
        out.add(AgentFamilies.DISK_BYTES, disk.freeBytes(), "free");
        addHost(node.volumes().pools());
        return out.text();
    }

    private void addPhases(String kind, List<Instances.View> workloads) {
        for (Phase phase : Phase.values()) {
            long count =
                    workloads.stream().filter(each -> each.phase() == phase).count();
            out.add(AgentFamilies.WORKLOADS, count, kind, phase.name().toLowerCase(Locale.ROOT));
        }
    }

    private void addGuestMemory(String kind, List<Instances.View> workloads) {
        List<GuestMetrics> guests = workloads.stream()
                .filter(each -> each.phase().hasVm())
                .flatMap(each -> each.metrics().stream())
                .toList();
        long total = guests.stream().mapToLong(GuestMetrics::memoryTotalBytes).sum();
        long available =
                guests.stream().mapToLong(GuestMetrics::memoryAvailableBytes).sum();
        out.add(AgentFamilies.GUEST_MEMORY, total, kind, "total");
        out.add(AgentFamilies.GUEST_MEMORY, total - available, kind, "used");
    }

    private void addStarts(SnapshotStarts.Counts snapshots, StandbyVms.Counts standbys) {
        out.add(AgentFamilies.STARTS, snapshots.cold(), "cold");
        out.add(AgentFamilies.STARTS, snapshots.restored(), "snapshot");
        out.add(AgentFamilies.STARTS, standbys.taken(), "standby");
        out.add(AgentFamilies.START_FALLBACKS, snapshots.restoreFailures(), "snapshot");
        out.add(AgentFamilies.START_FALLBACKS, standbys.failures(), "standby");
        out.add(AgentFamilies.STANDBY_VMS, standbys.waiting());
    }

    private void addHost(Iterable<Pool> pools) {
        out.add(AgentFamilies.HOST_MEMORY, HostInventory.memoryBytes(), "total");
        out.add(AgentFamilies.HOST_MEMORY, HostInventory.availableMemoryBytes(), "available");
        HostUsage.read().ifPresent(host -> out.add(AgentFamilies.HOST_CPU, host.cpuMillisUsed() / 1e3));
        for (Pool pool : pools) {
            Pool.Facts facts = pool.facts();
            out.add(AgentFamilies.POOL_BYTES, facts.capacityBytes(), pool.name(), "capacity");
            out.add(AgentFamilies.POOL_BYTES, facts.freeBytes(), pool.name(), "free");
        }
    }
}
