package dev.vt.control.fleet.diskspace;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.fleet.gossip.ClusterMembers.Kind;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.kernel.DiskUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects the disks that servers and nodes have reported to this server. Thread-safe. */
public final class MachineDisks {
    private static final int MAX_PATH = 256;

    private final ClusterDomain cluster;
    private final ClusterDomain.Peers peers;
    private final Nodes nodes;
    private final Heartbeats heartbeats;

    public MachineDisks(ClusterDomain cluster, ClusterDomain.Peers peers, Nodes nodes, Heartbeats heartbeats) {
        this.cluster = cluster;
        this.peers = peers;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
    }

    /** Omits machines that are unreachable, or too old to report their disk. */
    public List<MachineDisk> all() {
        List<MachineDisk> disks = new ArrayList<>();
        for (Servers.Server server : cluster.servers.live()) {
            Optional<DiskUsage> usage = server.id().equals(cluster.serverId)
                    ? Optional.of(cluster.disk.get())
                    : peers.comparison().disk(server.id());
            usage.ifPresent(known -> disks.add(new MachineDisk(Kind.SERVER, server.id(), server.name(), known)));
        }
        for (Node node : nodes.all()) {
            heartbeats
                    .last(node.id())
                    .filter(last -> node.health() != NodeState.Health.OFFLINE)
                    .flatMap(last -> parse(last.observed().path("disk")))
                    .ifPresent(usage -> disks.add(new MachineDisk(Kind.NODE, node.id(), node.name(), usage)));
        }
        return disks;
    }

    /** The path becomes part of a command that operators paste, so a node may not put shell syntax into it. */
    private static Optional<DiskUsage> parse(JsonNode disk) {
        String path = disk.path("path").asText();
        return Optional.of(new DiskUsage(
                        path.length() <= MAX_PATH && path.matches("/[\\w./-]*") ? path : "DATA_DIR",
                        disk.path("total_bytes").asLong(),
                        disk.path("free_bytes").asLong()))
                .filter(usage -> usage.totalBytes() > 0);
    }

    public List<ClusterCondition> conditions() {
        return all().stream()
                .filter(disk -> disk.usage().level() != DiskUsage.Level.OK)
                .map(disk -> new ClusterCondition("disk_" + disk.usage().level().wire(), disk.problem(), disk.id()))
                .toList();
    }

    public void updateGauges() {
        DiskUsage own = cluster.disk.get();
        cluster.metrics.set(
                Families.SERVER_DISK_BYTES,
                List.of(Reading.of(own.totalBytes(), "capacity"), Reading.of(own.freeBytes(), "free")));
        cluster.metrics.set(
                Families.DISKS,
                all().stream()
                        .collect(Collectors.groupingBy(
                                disk -> List.of(
                                        disk.role(), disk.usage().level().wire()),
                                Collectors.counting()))
                        .entrySet()
                        .stream()
                        .map(count ->
                                new Reading(count.getKey(), count.getValue().doubleValue()))
                        .toList());
    }
}
