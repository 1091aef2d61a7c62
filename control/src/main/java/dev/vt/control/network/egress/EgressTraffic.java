package dev.vt.control.network.egress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.kernel.Json;

/** Reads an environment's egress traffic counters from the latest node heartbeats. Thread-safe. */
public final class EgressTraffic {
    private final Nodes nodes;
    private final Heartbeats heartbeats;

    public EgressTraffic(Nodes nodes, Heartbeats heartbeats) {
        this.nodes = nodes;
        this.heartbeats = heartbeats;
    }

    /** Returns the totals over all nodes since their agents started. */
    ObjectNode of(String envId) {
        long sent = 0;
        long received = 0;
        long flows = 0;
        for (Node node : nodes.all()) {
            JsonNode reported = heartbeats
                    .last(node.id())
                    .map(last -> last.observed().path("overlay").path("traffic").path(envId))
                    .orElse(Json.object());
            sent += reported.path("sent_bytes").asLong();
            received += reported.path("received_bytes").asLong();
            flows += reported.path("flows").asLong();
        }
        return Json.object()
                .put("sent_bytes", sent)
                .put("received_bytes", received)
                .put("flows", flows);
    }
}
