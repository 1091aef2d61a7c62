package dev.vt.control.cluster.membership;

import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewDigests;
import dev.vt.kernel.DiskUsage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this server's log and views with those of the other servers every ten seconds, and exchanges other status
 * with them. One virtual thread asks each server for its view digests, and for its chain hash at the event that was the
 * newest here one period ago, which any server that keeps up has.
 *
 * <p>Each server decides for itself whether it has diverged, and does not rely on being told. Divergence is permanent.
 */
public final class StateComparison implements AutoCloseable {
    /** The client that queries another server. */
    @FunctionalInterface
    public interface Peer {
        /** Returns empty if the server does not respond in time. */
        Optional<Answer> ask(Server server, long eventId);
    }

    /**
     * One server's report on the progress of a CA rotation.
     *
     * @param authorities the fingerprints of that server's active CAs, the issuer's first
     * @param members the ids of the nodes and edges connected to it that use the same CAs
     */
    public record Followers(List<String> authorities, Set<String> members) {
        static final Followers UNKNOWN = new Followers(List.of(), Set.of());

        public Followers {
            authorities = List.copyOf(authorities);
            members = Set.copyOf(members);
        }
    }

    /**
     * Another server's response.
     *
     * @param chainHash the hash at the requested event; empty if the server does not have that event
     * @param views the view digests at recent boundaries, which may differ between servers
     * @param featureLevel the level that the server supports; 0 if it does not report one
     * @param heardMachines the ids of the nodes and edges whose heartbeats it receives
     * @param followers the members that use its active CAs
     * @param disk empty if the server does not report it
     */
    public record Answer(
            Optional<String> chainHash,
            List<ViewDigests> views,
            int featureLevel,
            Set<String> heardMachines,
            Followers followers,
            Optional<DiskUsage> disk) {
        public Answer {
            heardMachines = Set.copyOf(heardMachines);
            views = List.copyOf(views);
        }
    }

    private static final Logger log = LoggerFactory.getLogger(StateComparison.class);
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final Duration HANDING_OVER = Duration.ofSeconds(1);

    private final StateReader state;
    private final Servers servers;
    private final Peer peer;
    private final Supplier<List<ViewDigests>> views;
    private final Supplier<Optional<String>> leader;
    private final String self;
    private final Runnable stopServing;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("state-comparison").unstarted(this::run);
    private volatile Set<String> diverged = Set.of();
    private volatile Map<String, Integer> levels = Map.of();
    private volatile Set<String> heardMachines = Set.of();
    private volatile Map<String, Followers> followers = Map.of();
    private volatile Map<String, DiskUsage> disks = Map.of();
    private volatile boolean hasPeers;
    /** Used only by the comparison thread. */
    private long mark;

    /**
     * @param views this server's view digests
     * @param leader the leader's id
     * @param stopServing called when this server has diverged, and then every second, because it could be elected again
     */
    public StateComparison(
            StateReader state,
            Peer peer,
            Supplier<List<ViewDigests>> views,
            Supplier<Optional<String>> leader,
            String self,
            Runnable stopServing) {
        this.state = state;
        this.servers = new Servers(state);
        this.peer = peer;
        this.views = views;
        this.leader = leader;
        this.self = self;
        this.stopServing = stopServing;
    }

    /** Call it once, after the store is open. */
    public void start() {
        mark = state.head();
        hasPeers = servers.live().size() > 1;
        thread.start();
    }

    public boolean isDiverged() {
        return isDiverged(self);
    }

    /**
     * Returns whether this server considers the given one diverged. A server that does not respond keeps its last
     * status.
     */
    public boolean isDiverged(String serverId) {
        return diverged.contains(serverId);
    }

    /** Returns the feature level that a server reported in the last round, or 0 if it did not respond. */
    public int featureLevelOf(String serverId) {
        return levels.getOrDefault(serverId, 0);
    }

    /** Returns whether another server was receiving the heartbeats of a node or edge in the last round, at most 15 seconds ago. */
    public boolean isHeardElsewhere(String id) {
        return heardMachines.contains(id);
    }

    /** Returns a server's CA report from the last round, or an empty report if it did not respond. */
    public Followers followers(String serverId) {
        return followers.getOrDefault(serverId, Followers.UNKNOWN);
    }

    /** Returns the disk that another server reported in the last round. */
    public Optional<DiskUsage> disk(String serverId) {
        return Optional.ofNullable(disks.get(serverId));
    }

    /** Returns whether the cluster had other servers in the last round. Does not need the database. */
    public boolean hasPeers() {
        return hasPeers;
    }

    private void run() {
        try {
            while (!closing.await((isDiverged() ? HANDING_OVER : PERIOD).toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    if (!isDiverged()) {
                        compare();
                    }
                    if (isDiverged()) {
                        stopServing.run();
                    }
                } catch (RuntimeException e) {
                    log.warn("cannot compare this server with the others, trying again", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void compare() {
        long event = mark;
        mark = state.head();
        if (event == 0) {
            return;
        }
        List<Server> live = servers.live();
        Map<String, String> hashes = new TreeMap<>();
        Map<String, List<ViewDigests>> kept = new TreeMap<>();
        Map<String, Integer> understood = new TreeMap<>();
        Set<String> heard = new TreeSet<>();
        Map<String, Followers> following = new TreeMap<>();
        Map<String, DiskUsage> reportedDisks = new TreeMap<>();
        Set<String> after = new TreeSet<>();
        for (Server server : live) {
            Optional<Answer> answer = server.id().equals(self)
                    ? Optional.of(new Answer(
                            chainHash(state, event),
                            views.get(),
                            FeatureLevels.SUPPORTED,
                            Set.of(),
                            Followers.UNKNOWN,
                            Optional.empty()))
                    : peer.ask(server, event);
            answer.ifPresent(given -> {
                kept.put(server.id(), given.views());
                understood.put(server.id(), given.featureLevel());
                heard.addAll(given.heardMachines());
                following.put(server.id(), given.followers());
                given.disk().ifPresent(disk -> reportedDisks.put(server.id(), disk));
            });
            Optional<String> hash = answer.flatMap(Answer::chainHash);
            hash.ifPresent(value -> hashes.put(server.id(), value));
            if (hash.isEmpty() && isDiverged(server.id())) {
                after.add(server.id());
            }
        }
        levels = Map.copyOf(understood);
        heardMachines = Set.copyOf(heard);
        followers = Map.copyOf(following);
        disks = Map.copyOf(reportedDisks);
        hasPeers = live.size() > 1;
        String leads = leader.get().orElse("");
        Set<String> byLog = Divergence.diverged(hashes, live.size(), leads);
        SortedMap<String, SortedSet<String>> byViews = Divergence.viewsDiverged(kept, live.size(), leads);
        byLog.stream()
                .filter(server -> !isDiverged(server))
                .forEach(server -> log.error(
                        "a server's log has diverged (state_diverged); it must join again with an empty data directory"
                                + " server={} event={} hashes={}",
                        server,
                        event,
                        hashes));
        byViews.forEach((server, names) -> {
            if (!isDiverged(server)) {
                log.error(
                        "a server's views have diverged (state_diverged); it must join again with an empty data directory server={} views={}",
                        server,
                        names);
            }
        });
        after.addAll(byLog);
        after.addAll(byViews.keySet());
        diverged = Set.copyOf(after);
    }

    /** Returns this server's chain hash at an event, or empty if it does not have the event. */
    public static Optional<String> chainHash(StateReader state, long eventId) {
        return state.events(eventId - 1, 1).stream()
                .filter(event -> event.eventId() == eventId)
                .map(StoredEvent::chainHash)
                .findFirst();
    }

    /** Does not interrupt the thread, because that would break its database connection. */
    @Override
    public void close() {
        closing.countDown();
        try {
            thread.join(Duration.ofSeconds(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
