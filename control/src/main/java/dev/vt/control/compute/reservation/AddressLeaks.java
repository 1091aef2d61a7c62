package dev.vt.control.compute.reservation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.compute.instance.InstanceQueries;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Finds overlay addresses on which the IPAM table and the nodes disagree. A leak is allocated to an instance that has
 * stopped or is unknown. A stray is configured on a node but not allocated. Thread-safe.
 */
public final class AddressLeaks {
    static final String LEAK = "leak";
    private static final String STRAY = "stray";
    private static final Duration LEAK_AFTER = Duration.ofMinutes(10);
    /** Heartbeats older than this are ignored. */
    private static final Duration STALE = Duration.ofMinutes(2);

    private final StateReader state;
    private final Heartbeats heartbeats;

    /**
     * A leaked or stray address.
     *
     * @param since when its owner stopped
     */
    record Leak(
            String address,
            String kind,
            @Nullable String ownerId,
            String nodeId,
            @Nullable Instant since) {}

    /** The IPAM row of an address. */
    record Allocation(String ownerId, boolean released, long lastEventId) {}

    public AddressLeaks(StateReader state, Heartbeats heartbeats) {
        this.state = state;
        this.heartbeats = heartbeats;
    }

    /** Returns all leaks and strays, sorted by address. */
    List<Leak> all(Instant now) {
        return state.read(handle -> {
            List<Leak> out = new ArrayList<>(leaks(handle, now));
            Set<String> allocated =
                    new HashSet<>(handle.createQuery("SELECT address FROM ipam WHERE released_at IS NULL")
                            .mapTo(String.class)
                            .list());
            for (Node node : Nodes.all(handle)) {
                reported(node.id(), now).stream()
                        .filter(address -> !allocated.contains(address))
                        .forEach(address -> out.add(new Leak(address, STRAY, null, node.id(), null)));
            }
            out.sort(Comparator.comparing(Leak::address));
            return out;
        });
    }

    private static List<Leak> leaks(Handle handle, Instant now) {
        record Held(String address, String instanceId, String nodeId) {}
        List<Held> held = handle.createQuery(
                        "SELECT address, owner_id, node_id FROM ipam WHERE released_at IS NULL AND owner_type = 'instance'")
                .map((row, context) -> new Held(row.getString(1), row.getString(2), row.getString(3)))
                .list();
        Map<String, Optional<Instant>> ends = InstanceQueries.endTimes(
                handle, held.stream().map(Held::instanceId).toList());
        List<Leak> leaks = new ArrayList<>();
        for (Held each : held) {
            Optional<Instant> end = ends.getOrDefault(each.instanceId(), Optional.empty());
            if (!ends.containsKey(each.instanceId())
                    || end.filter(now.minus(LEAK_AFTER)::isAfter).isPresent()) {
                leaks.add(new Leak(each.address(), LEAK, each.instanceId(), each.nodeId(), end.orElse(null)));
            }
        }
        return leaks;
    }

    Optional<Allocation> allocation(String address) {
        return state.read(handle -> handle.createQuery("SELECT * FROM ipam WHERE address = :address")
                .bind("address", address)
                .map((row, context) -> new Allocation(
                        row.getString("owner_id"), row.getObject("released_at") != null, row.getLong("last_event_id")))
                .findOne());
    }

    /** Returns the nodes whose latest heartbeat lists the address. */
    List<String> reporting(String address, Instant now) {
        return state.read(Nodes::all).stream()
                .map(Node::id)
                .filter(node -> reported(node, now).contains(address))
                .toList();
    }

    private Set<String> reported(String nodeId, Instant now) {
        Set<String> out = new HashSet<>();
        heartbeats
                .last(nodeId)
                .filter(last -> Duration.between(last.at(), now).compareTo(STALE) < 0)
                .map(last -> last.observed().path("overlay").path("addresses"))
                .ifPresent(addresses ->
                        addresses.valueStream().map(JsonNode::asText).forEach(out::add));
        return out;
    }
}
