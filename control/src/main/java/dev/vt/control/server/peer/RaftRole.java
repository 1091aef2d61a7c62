package dev.vt.control.server.peer;

import dev.vt.control.cluster.membership.Departures;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.framework.http.ClusterRole;
import dev.vt.control.framework.resource.Leadership;
import dev.vt.eventlog.raft.RaftEventLog;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This server's role in its Raft group. The leader's address is the one that it registered when it joined. Thread-safe.
 */
public final class RaftRole implements ClusterRole {
    /** Every read reports the URLs, and should not need a query for them. */
    private static final Duration URLS_MAX_AGE = Duration.ofSeconds(2);

    private record Urls(List<String> all, long readAt) {}

    private final Supplier<RaftEventLog> log;
    private final Leadership leadership;
    private final Servers servers;
    private final String self;
    private final Departures departures;
    private final BooleanSupplier diverged;
    private final CatchUp catchUp = new CatchUp(this, System::nanoTime);
    private volatile @Nullable Urls urls;

    /** @param log available once the store is open */
    public RaftRole(
            Supplier<RaftEventLog> log,
            Leadership leadership,
            Servers servers,
            String self,
            Departures departures,
            BooleanSupplier diverged) {
        this.diverged = diverged;
        this.leadership = leadership;
        this.log = log;
        this.servers = servers;
        this.self = self;
        this.departures = departures;
    }

    @Override
    public boolean executes() {
        return leadership.epoch().isPresent();
    }

    @Override
    public Optional<URI> leader() {
        return log.get().leader().filter(id -> !id.equals(self)).flatMap(this::api);
    }

    @Override
    public List<String> apiUrls() {
        Urls known = urls;
        long now = System.nanoTime();
        if (known == null || now - known.readAt() > URLS_MAX_AGE.toNanos()) {
            known = new Urls(
                    servers.live().stream()
                            .flatMap(server -> server.addresses().stream())
                            .map(addresses -> addresses.api().toString())
                            .toList(),
                    now);
            urls = known;
        }
        return known.all();
    }

    private Optional<URI> api(String serverId) {
        return servers.find(serverId).flatMap(Servers.Server::addresses).map(ServerAddresses::api);
    }

    @Override
    public boolean confirm(Duration limit) throws InterruptedException {
        return log.get().barrier(limit);
    }

    @Override
    public boolean awaitCaughtUp(Duration limit) throws InterruptedException {
        return catchUp.await(limit);
    }

    @Override
    public Optional<Duration> sinceLeader() {
        return log.get().sinceLeader();
    }

    @Override
    public boolean departed() {
        return departures.ofSelf().isPresent();
    }

    @Override
    public boolean diverged() {
        return diverged.getAsBoolean();
    }
}
