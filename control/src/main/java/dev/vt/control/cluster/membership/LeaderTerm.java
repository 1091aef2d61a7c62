package dev.vt.control.cluster.membership;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.resource.Leadership;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.EventLog;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Json;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks this server's term as leader. A virtual thread polls the log's lock. When this server acquires it, the thread
 * appends a new epoch, first creating the cluster if there is none. {@link #epoch} may be called from any thread.
 */
public final class LeaderTerm implements Leadership, AutoCloseable {
    /**
     * This server's description, as recorded in {@code server.joined}.
     *
     * @param newClustersPrefix the IPv6 prefix to use if this server creates the cluster; null for a random unique
     *     local prefix
     * @param region the region to record if this server is not a member yet; empty for none
     */
    public record Self(
            String serverId,
            String name,
            List<String> addresses,
            String version,
            @Nullable String newClustersPrefix,
            String region) {
        public Self {
            addresses = List.copyOf(addresses);
        }

        public Self(String serverId, String name, List<String> addresses, String version) {
            this(serverId, name, addresses, version, null, "");
        }
    }

    private static final Logger log = LoggerFactory.getLogger(LeaderTerm.class);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Actor MEMBERSHIP = Actor.system("membership");

    private final Self self;
    private final EventLog eventLog;
    private final Clusters clusters;
    private final Servers servers;
    private final BooleanSupplier holdsLock;
    private final Clock clock;
    private final IdSource ids;
    private final SecureRandom random;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch first = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("leader-term").unstarted(this::watch);
    /** 0 while this server is not the leader. */
    private volatile long epoch;

    /** @param holdsLock whether this server may append to the log */
    public LeaderTerm(
            Self self,
            EventLog eventLog,
            Clusters clusters,
            Servers servers,
            BooleanSupplier holdsLock,
            Clock clock,
            IdSource ids,
            SecureRandom random) {
        this.self = self;
        this.eventLog = eventLog;
        this.clusters = clusters;
        this.servers = servers;
        this.holdsLock = holdsLock;
        this.clock = clock;
        this.ids = ids;
        this.random = random;
    }

    public void start() {
        thread.start();
        AddressAnnouncer addresses = new AddressAnnouncer(self, eventLog, clusters, servers, clock, ids);
        Thread.ofVirtual().name("address-announcer").start(() -> addresses.run(closing));
    }

    /** Waits until this server has become the leader at least once. Returns false on timeout. */
    public boolean await(Duration limit) throws InterruptedException {
        return first.await(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public OptionalLong epoch() {
        long current = epoch;
        return current > 0 && holdsLock.getAsBoolean() ? OptionalLong.of(current) : OptionalLong.empty();
    }

    @Override
    public void close() {
        closing.countDown();
        epoch = 0;
        try {
            thread.join(Duration.ofSeconds(15));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void watch() {
        try {
            do {
                poll();
            } while (!closing.await(POLL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() {
        boolean leads = holdsLock.getAsBoolean();
        if (!leads && epoch > 0) {
            log.warn("leadership lost epoch={}", epoch);
            epoch = 0;
        } else if (leads && epoch == 0) {
            try {
                announce();
            } catch (RuntimeException e) {
                log.warn("cannot announce leadership, trying again server={}", self.serverId(), e);
            }
        }
    }

    private void announce() {
        Optional<Cluster> cluster = clusters.current();
        long current = cluster.map(Cluster::epoch).orElse(0L);
        List<NewEvent> events = new ArrayList<>();
        String clusterId;
        if (cluster.isPresent()) {
            clusterId = cluster.get().id();
            String wanted = self.newClustersPrefix();
            if (wanted != null && !wanted.equals(cluster.get().ipv6Prefix())) {
                log.warn(
                        "ignoring the requested IPv6 prefix because the cluster already has one prefix={} wanted={}",
                        cluster.get().ipv6Prefix(),
                        wanted);
            }
        } else {
            clusterId = ids.next("cls");
            events.add(created(clusterId));
        }
        // This applies to the first server, a server restored from a backup, and one that takes over a shared database.
        if (servers.find(self.serverId()).isEmpty()) {
            events.add(joined());
            // A restored cluster may be at an older level, which only a leader can raise.
            if (!self.region().isEmpty()
                    && cluster.map(Cluster::featureLevel).orElse(FeatureLevels.SUPPORTED) >= Servers.REGION_LEVEL) {
                events.add(Servers.region(self.serverId(), self.region()));
            }
        }
        ObjectNode term = Json.object().put("server_id", self.serverId()).put("epoch", current + 1);
        events.add(new NewEvent(Cluster.key(clusterId), "cluster.leader_changed", Owner.NONE, term));
        Batch batch = new Batch(
                ids.next("bat"),
                clock.instant().truncatedTo(ChronoUnit.MICROS),
                MEMBERSHIP,
                ids.next("req"),
                null,
                List.of(new Precondition.Fence(current)),
                events,
                List.of());
        switch (eventLog.append(batch)) {
            case AppendResult.Applied applied -> {
                epoch = current + 1;
                first.countDown();
                log.info(
                        "this server is now the leader cluster={} server={} epoch={}",
                        clusterId,
                        self.serverId(),
                        epoch);
            }
            case AppendResult.Rejected rejected ->
                log.warn("another server became the leader kind={} facts={}", rejected.kind(), rejected.facts());
            case AppendResult.Unknown unknown ->
                log.warn("the outcome of appending the new epoch is unknown reason={}", unknown.reason());
        }
    }

    private NewEvent created(String clusterId) {
        ObjectNode payload = Json.object()
                .put("name", "vt")
                .put("ipv6_prefix", Objects.requireNonNullElseGet(self.newClustersPrefix(), this::uniqueLocalPrefix))
                .put("feature_level", FeatureLevels.SUPPORTED);
        return new NewEvent(Cluster.key(clusterId), "cluster.created", Owner.NONE, payload);
    }

    private NewEvent joined() {
        // Servers that share a database can also share a host name.
        String name = servers.names().containsValue(self.name()) ? self.serverId() : self.name();
        return Servers.joined(self.serverId(), name, self.addresses(), self.version());
    }

    /** Returns a /48 in fd00::/8 with 40 random bits (RFC 4193). */
    private String uniqueLocalPrefix() {
        byte[] bits = new byte[5];
        random.nextBytes(bits);
        return "fd%02x:%02x%02x:%02x%02x::/48".formatted(bits[0], bits[1], bits[2], bits[3], bits[4]);
    }
}
