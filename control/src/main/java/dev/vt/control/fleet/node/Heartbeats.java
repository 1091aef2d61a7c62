package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.fleet.liveness.Liveness;
import dev.vt.kernel.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The latest heartbeat of each node, held in this server's memory. Agents connect to every server, so a new leader has
 * the same information as the old one. Thread-safe.
 */
public final class Heartbeats {
    /**
     * @param count heartbeats since the last long silence
     * @param clockOffset how far the node's clock is ahead of this server's; may be negative
     * @param cursorEventId the cursor of the node's active plan
     * @param observed instance phases, usage and conditions
     */
    public record Last(Instant at, int count, Duration clockOffset, long cursorEventId, JsonNode observed) {}

    private final Clock clock;
    private final Supplier<DetectionSection> config;
    private final Liveness liveness;
    private final Map<String, Last> last = new ConcurrentHashMap<>();

    public Heartbeats(Clock clock, Supplier<DetectionSection> config) {
        this.clock = clock;
        this.config = config;
        this.liveness = new Liveness(clock, config);
    }

    /** Records a message other than a heartbeat, which also shows that the node is alive. */
    public void heard(String nodeId) {
        liveness.heard(nodeId);
        Instant now = clock.instant();
        last.merge(
                nodeId,
                new Last(now, 1, Duration.ZERO, 0, Json.object()),
                (before, first) ->
                        new Last(now, before.count(), before.clockOffset(), before.cursorEventId(), before.observed()));
    }

    public void heartbeat(String nodeId, Instant reportedAt, long cursorEventId, JsonNode observed) {
        liveness.heard(nodeId);
        Duration interruption = new HealthRule(config.get()).interruption();
        Instant now = clock.instant();
        last.compute(nodeId, (id, before) -> {
            boolean fresh = before == null || Duration.between(before.at(), now).compareTo(interruption) >= 0;
            int count = fresh ? 1 : before.count() + 1;
            return new Last(now, count, Duration.between(now, reportedAt), cursorEventId, observed);
        });
    }

    public Optional<Last> last(String nodeId) {
        return Optional.ofNullable(last.get(nodeId));
    }

    /** Returns the ids of the nodes that sent a message within {@code suspectAfter}. */
    public Set<String> responsiveNodes() {
        Instant after = clock.instant().minus(config.get().suspectAfter());
        return last.entrySet().stream()
                .filter(entry -> entry.getValue().at().isAfter(after))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the record of all three signals, of which heartbeats are one. */
    public Liveness liveness() {
        return liveness;
    }

    /** Returns the node's signals for display. */
    public NodeSignals signals(String nodeId) {
        return NodeSignals.of(nodeId, liveness.signals(nodeId), last(nodeId), config.get());
    }
}
