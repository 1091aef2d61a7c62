package dev.vt.edge.relay;

import dev.vt.edge.table.Backend;
import dev.vt.edge.table.Route;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open UDP flows of each route, least recently used first. Guarded by the lock of its {@link UdpRelay}. */
final class UdpFlows {
    private static final Logger log = LoggerFactory.getLogger(UdpFlows.class);

    /** A client's address and port, and the listener to which it sends. */
    record Client(DatagramChannel listener, InetSocketAddress address) {}

    /** The datagrams of one client, which all go to one backend through a socket of their own. */
    static final class UdpFlow {
        final Client client;
        final Route route;
        final Backend backend;
        final DatagramChannel upstream;
        long lastUsed;

        UdpFlow(Client client, Route route, Backend backend, DatagramChannel upstream) {
            this.client = client;
            this.route = route;
            this.backend = backend;
            this.upstream = upstream;
        }
    }

    private final Map<String, SequencedMap<Client, UdpFlow>> byRoute = new HashMap<>();
    private final int max;
    private int size;

    UdpFlows(int max) {
        this.max = max;
    }

    @Nullable
    UdpFlow find(Route route, Client client) {
        SequencedMap<Client, UdpFlow> flows = byRoute.get(route.id());
        return flows == null ? null : flows.get(client);
    }

    /**
     * Evicts instead of refusing, because most flows, such as DNS queries, are finished long before they expire. At the edge's limit
     * the route with the most flows loses one, so that a flood on one route spares the others.
     */
    void add(UdpFlow flow, int maxOfRoute, long now) {
        flow.route.state().tryOpen(Integer.MAX_VALUE);
        flow.backend.opened();
        size++;
        touch(flow, now);
        SequencedMap<Client, UdpFlow> own = of(flow.route);
        while (own.size() > maxOfRoute) {
            remove(own.sequencedValues().getFirst());
        }
        if (size > max) {
            byRoute.values().stream()
                    .max(Comparator.comparingInt(Map::size))
                    .ifPresent(largest -> remove(largest.sequencedValues().getFirst()));
        }
    }

    void touch(UdpFlow flow, long now) {
        flow.lastUsed = now;
        of(flow.route).putLast(flow.client, flow);
    }

    private SequencedMap<Client, UdpFlow> of(Route route) {
        return byRoute.computeIfAbsent(route.id(), _ -> new LinkedHashMap<>());
    }

    void remove(UdpFlow flow) {
        if (of(flow.route).remove(flow.client, flow)) {
            size--;
            flow.route.state().closed();
            flow.backend.state().closed();
            close(flow.upstream);
        }
    }

    void removeIf(Predicate<UdpFlow> ended) {
        byRoute.values().stream()
                .flatMap(flows -> flows.values().stream())
                .filter(ended)
                .toList()
                .forEach(this::remove);
        byRoute.values().removeIf(Map::isEmpty);
    }

    static void close(DatagramChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            log.debug("UDP socket could not be closed", e);
        }
    }
}
