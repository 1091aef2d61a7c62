package dev.vt.control.fleet.diskspace;

import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.eventlog.raft.MembershipException;
import dev.vt.kernel.DiskUsage;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership to the voter with the most free space when the leader's disk is full, because that leader
 * refuses writes. Runs on its reconciler thread only.
 */
public final class FullDiskHandover implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(FullDiskHandover.class);

    private final ClusterDomain cluster;
    private final ClusterDomain.Peers peers;

    public FullDiskHandover(ClusterDomain cluster, ClusterDomain.Peers peers) {
        this.cluster = cluster;
        this.peers = peers;
    }

    @Override
    public String name() {
        return "full-disk-handover";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(2);
    }

    @Override
    public ReconcileReport reconcile() {
        if (cluster.disk.get().level() != DiskUsage.Level.FULL) {
            return ReconcileReport.NOTHING;
        }
        Optional<String> successor = cluster.servers.live().stream()
                .filter(Servers.Server::voter)
                .flatMap(server -> peers.comparison().disk(server.id()).stream()
                        .filter(disk -> disk.level() != DiskUsage.Level.FULL)
                        .map(disk -> Map.entry(server.id(), disk.freeBytes())))
                .max(Comparator.comparingLong(Map.Entry::getValue))
                .map(Map.Entry::getKey);
        if (successor.isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        log.warn("the disk is full, transferring the leadership to={}", successor.get());
        try {
            peers.raftLog()
                    .membership()
                    .transferLeadership(
                            successor.get(), cluster.config.get().raft().transferWithin());
            return ReconcileReport.of(1, 1);
        } catch (MembershipException e) {
            return new ReconcileReport(1, 0, List.of("the leadership transfer did not complete: " + e.getMessage()));
        }
    }
}
