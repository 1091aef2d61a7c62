package dev.vt.control.fleet.node;

import dev.vt.control.cluster.config.section.DetectionSection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The node conditions that placement needs in addition to state and health: mass suspicion, flapping and clock skew.
 * Held in the leader's memory, written by the monitor and read by any thread.
 */
public final class NodeConditions {
    private static final class Flaps {
        private final Deque<Instant> changes = new ArrayDeque<>();
        private Instant until = Instant.EPOCH;
        private Duration penalty = Duration.ZERO;
    }

    private final Clock clock;
    private final Heartbeats heartbeats;
    private final Supplier<DetectionSection> config;
    private final Map<String, Flaps> flaps = new HashMap<>();
    private volatile Set<String> suspectedRegions = Set.of();

    public NodeConditions(Clock clock, Heartbeats heartbeats, Supplier<DetectionSection> config) {
        this.clock = clock;
        this.heartbeats = heartbeats;
        this.config = config;
    }

    /**
     * Whether more than {@code massSuspicionPercent} of the region's nodes are silent together, or have only just returned. The
     * server's own network is then the likelier cause, so no node is evicted for silence.
     */
    public boolean massSuspicion(String region) {
        return suspectedRegions.contains(region);
    }

    /**
     * Whether the node's health changed too often and it has not been stable since. The required stable period doubles
     * each time.
     */
    public synchronized boolean flapping(String nodeId) {
        Flaps known = flaps.get(nodeId);
        return known != null && clock.instant().isBefore(known.until);
    }

    /** Whether the node's clock is off by more than {@code clockSkewMax}. */
    public boolean clockSkew(String nodeId) {
        return heartbeats
                .last(nodeId)
                .map(last -> last.clockOffset().abs().compareTo(config.get().clockSkewMax()) > 0)
                .orElse(false);
    }

    void suspectedRegions(Set<String> regions) {
        suspectedRegions = Set.copyOf(regions);
    }

    synchronized void changed(String nodeId) {
        Instant now = clock.instant();
        DetectionSection rules = config.get();
        Duration window = rules.flapWindow();
        Duration maxPenalty = rules.flapStableMax();
        Flaps known = flaps.computeIfAbsent(nodeId, id -> new Flaps());
        known.changes.addLast(now);
        while (known.changes.size() > rules.flapChanges()
                || known.changes.getFirst().isBefore(now.minus(window))) {
            known.changes.removeFirst();
        }
        if (known.penalty.compareTo(window) < 0 || now.isAfter(known.until.plus(maxPenalty))) {
            known.penalty = window;
        }
        if (known.changes.size() >= rules.flapChanges()) {
            known.until = now.plus(known.penalty);
            Duration doubled = known.penalty.multipliedBy(2);
            known.penalty = doubled.compareTo(maxPenalty) > 0 ? maxPenalty : doubled;
            known.changes.clear();
        }
    }
}
