package dev.vt.control.fleet.edge;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tracks in memory which edges are connected to this server, and their latest heartbeats. Thread-safe. */
public final class EdgePresence {
    /** @param revision the revision of the edge's active routing table */
    public record Last(Instant at, boolean connected, long revision, JsonNode observed) {}

    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    private final Clock clock;
    private final Instant startedAt;
    private final Predicate<String> elsewhere;
    private final Map<String, Last> last = new ConcurrentHashMap<>();

    /** @param elsewhere tests whether an edge follows another server */
    public EdgePresence(Clock clock, Predicate<String> elsewhere) {
        this.elsewhere = elsewhere;
        this.clock = clock;
        this.startedAt = clock.instant();
    }

    public void heard(String edgeId, long revision, JsonNode observed) {
        last.put(edgeId, new Last(clock.instant(), true, revision, observed));
    }

    public void applied(String edgeId, long revision) {
        last.computeIfPresent(
                edgeId, (id, before) -> new Last(clock.instant(), before.connected(), revision, before.observed()));
    }

    public void gone(String edgeId) {
        last.computeIfPresent(
                edgeId, (id, before) -> new Last(before.at(), false, before.revision(), before.observed()));
    }

    /** Returns the observed state of each edge that is connected and has sent a message recently, by id. */
    public Map<String, JsonNode> observed() {
        Instant after = clock.instant().minus(MAX_SILENCE);
        return last.entrySet().stream()
                .filter(each ->
                        each.getValue().connected() && each.getValue().at().isAfter(after))
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, each -> each.getValue().observed()));
    }

    /** Returns whether the edge follows any server. */
    public boolean isConnected(String edgeId) {
        return last(edgeId).filter(Last::connected).isPresent() || elsewhere.test(edgeId);
    }

    /** Returns whether the edge follows no server, and has had time to reconnect to this one. */
    public boolean isLost(String edgeId) {
        Instant since = last(edgeId).map(Last::at).orElse(startedAt);
        return !isConnected(edgeId) && since.plus(MAX_SILENCE).isBefore(clock.instant());
    }

    public Optional<Last> last(String edgeId) {
        return Optional.ofNullable(last.get(edgeId));
    }
}
