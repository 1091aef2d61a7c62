package dev.vt.gossip;

import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.cluster.ClusterMessageHandler;
import io.scalecube.cluster.membership.MembershipEvent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * This process's membership in the gossip pool. One thread calls {@link #reconcile} every few seconds, and
 * {@link #close}; any thread may read.
 */
public final class Gossip implements AutoCloseable {
    /** The ports to try: the second is for a host with a server and an agent, and any free port serves further roles. */
    public static final List<Integer> PORTS = List.of(7403, 7404, 0);

    private static final Logger log = LoggerFactory.getLogger(Gossip.class);

    private static final int INDIRECT_PINGS = 3;
    private static final int SYNC_INTERVAL_MS = 30_000;

    private static final int MAX_JOINS = 3;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    /** Two rounds of gossip, in which the others learn that this member is leaving. */
    private static final Duration LEAVE_TIME = Duration.ofMillis(400);

    /**
     * This machine.
     *
     * @param host the address at which the other members reach it
     * @param grpcAddress where a server accepts agents; empty for a node
     */
    public record Self(String clusterId, String id, InetAddress host, String version, String grpcAddress) {}

    /** An address at which a machine is expected to gossip. */
    public record Seed(String id, InetSocketAddress address) {}

    private record Running(
            Self self,
            PingTiming timing,
            Envelope envelope,
            UdpTransport transport,
            Cluster cluster,
            MemberTable table) {}

    private final List<Integer> ports;
    private volatile @Nullable Running running;
    private volatile @Nullable String problem;

    public Gossip(List<Integer> ports) {
        this.ports = List.copyOf(ports);
    }

    /**
     * Starts or restarts the member if necessary, and contacts some of the seeds that are not alive. A failure to start
     * is reported by {@link #problem}.
     *
     * @param keys the first encrypts; all decrypt
     */
    public void reconcile(Self self, List<GossipKey> keys, List<Seed> seeds, PingTiming timing) {
        Running current = running;
        if (current == null || !current.self().equals(self) || !current.timing().equals(timing)) {
            close();
            current = tryStart(self, keys, timing);
            running = current;
        }
        if (current != null) {
            current.envelope().use(keys);
            join(current, seeds);
        }
    }

    private @Nullable Running tryStart(Self self, List<GossipKey> keys, PingTiming timing) {
        try {
            Running started = start(self, keys, timing);
            problem = null;
            log.info("gossip started address={}", started.transport().address());
            return started;
        } catch (IOException | RuntimeException e) {
            String detail = e instanceof UnknownHostException
                    ? "gossip cannot start because the name of this host does not resolve; add it to /etc/hosts"
                    : "gossip cannot start: " + e.getMessage();
            if (!detail.equals(problem)) {
                log.warn("gossip is unavailable, retrying detail={}", detail, e);
            }
            problem = detail;
            return null;
        }
    }

    private Running start(Self self, List<GossipKey> keys, PingTiming timing) throws IOException {
        // ScaleCube looks up the host's name while it starts, and leaks a thread if that fails.
        Objects.requireNonNull(InetAddress.getLocalHost());
        Envelope envelope = new Envelope(self.clusterId(), keys);
        UdpTransport transport = UdpTransport.bind(self.host(), ports, envelope);
        MemberTable table = new MemberTable();
        Cluster cluster = null;
        try {
            cluster = new ClusterImpl()
                    .config(config -> config.memberId(MemberTable.newMemberId(self.id()))
                            .memberAlias(MemberTable.alias(self.version(), self.grpcAddress())))
                    .transportFactory(() -> _ -> transport)
                    .failureDetector(config -> config.pingInterval(timing.intervalMs())
                            .pingTimeout(timing.timeoutMs())
                            .pingReqMembers(INDIRECT_PINGS))
                    .membership(config -> config.namespace("vt")
                            .suspicionMult(timing.suspicionFactor())
                            .syncInterval(SYNC_INTERVAL_MS))
                    .handler(_ -> new ClusterMessageHandler() {
                        @Override
                        public void onMembershipEvent(MembershipEvent event) {
                            table.apply(event);
                        }
                    })
                    .start()
                    .block(START_TIMEOUT);
            return new Running(self, timing, envelope, transport, Objects.requireNonNull(cluster), table);
        } finally {
            if (cluster == null) {
                transport.close();
            }
        }
    }

    private static void join(Running current, List<Seed> seeds) {
        Map<String, GossipMember> members = current.table().snapshot();
        List<InetSocketAddress> missing = new ArrayList<>();
        for (Seed seed : seeds) {
            GossipMember member = members.get(seed.id());
            boolean self = seed.id().equals(current.self().id())
                    || seed.address().equals(current.transport().advertised());
            if (!self && (member == null || member.state() != MemberState.ALIVE)) {
                missing.add(seed.address());
            }
        }
        Collections.shuffle(missing);
        missing.stream().limit(MAX_JOINS).forEach(current.transport()::sync);
    }

    /** Returns this member's address, or empty while it is not running. */
    public Optional<InetSocketAddress> address() {
        return Optional.ofNullable(running).map(current -> current.transport().advertised());
    }

    /** Returns why the member could not start. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Returns the other machines that this member has seen, by id. */
    public Map<String, GossipMember> members() {
        Running current = running;
        return current == null ? Map.of() : current.table().snapshot();
    }

    /** Returns the number of datagrams that had an unknown key or were malformed. */
    public long rejectedDatagrams() {
        Running current = running;
        return current == null ? 0 : current.transport().rejected();
    }

    /** Announces that this member is leaving, and releases its port. */
    @Override
    public void close() {
        Running current = running;
        running = null;
        if (current == null) {
            return;
        }
        try {
            current.cluster().shutdown();
            if (current.table().snapshot().values().stream().anyMatch(member -> member.state() == MemberState.ALIVE)) {
                current.cluster().onShutdown().timeout(LEAVE_TIME, Mono.empty()).block();
            }
        } finally {
            current.transport().close();
        }
    }

    /** Closes the socket without an announcement, as a crash does; for tests. */
    void crash() {
        Objects.requireNonNull(running).transport().close();
    }
}
