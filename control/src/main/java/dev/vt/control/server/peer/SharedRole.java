package dev.vt.control.server.peer;

import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.http.ClusterRole;
import dev.vt.control.framework.resource.Leadership;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * This server's role among servers that share one database. The holder of the database lock is the leader and executes
 * writes. The others read the same rows and forward writes to it. Thread-safe.
 */
public final class SharedRole implements ClusterRole {
    private final Leadership leadership;
    private final Clusters clusters;
    private final Servers servers;
    private final String self;

    public SharedRole(Leadership leadership, Clusters clusters, Servers servers, String self) {
        this.leadership = leadership;
        this.clusters = clusters;
        this.servers = servers;
        this.self = self;
    }

    @Override
    public boolean executes() {
        return leadership.epoch().isPresent();
    }

    @Override
    public Optional<URI> leader() {
        return clusters.current()
                .map(Cluster::leaderId)
                .filter(id -> !id.equals(self))
                .flatMap(servers::find)
                .flatMap(Servers.Server::addresses)
                .map(ServerAddresses::api);
    }

    /** Always true: all servers read the same committed rows. */
    @Override
    public boolean confirm(Duration limit) {
        return true;
    }

    @Override
    public Optional<Duration> sinceLeader() {
        return Optional.of(Duration.ZERO);
    }

    @Override
    public boolean departed() {
        return false;
    }

    @Override
    public boolean diverged() {
        return false;
    }
}
