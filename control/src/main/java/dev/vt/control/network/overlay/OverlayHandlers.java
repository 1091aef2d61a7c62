package dev.vt.control.network.overlay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.network.overlay.NetworkFacts.Relay;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.address.Translation;
import dev.vt.overlay.filter.Paths;
import dev.vt.overlay.filter.Rule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The read-only HTTP endpoints that diagnose the overlay: the peer matrix and path explanations. */
final class OverlayHandlers {
    private static final String EDGE = "edge";
    private static final Pattern IPV4 = Pattern.compile("[0-9.]+");
    private static final List<String> PEER_FIELDS =
            List.of("state", "rtt_micros", "handshake_age_s", "endpoint", "received_bytes", "sent_bytes");

    private final StateReader state;
    private final Nodes nodes;
    private final Heartbeats heartbeats;
    private final Instances instances;
    private final NodeNetworks networks;
    private final NetworkWatch watch;

    /** @param nodeId the node whose plan decided */
    private record Verdict(Rule rule, String nodeId) {}

    OverlayHandlers(
            StateReader state,
            Nodes nodes,
            Heartbeats heartbeats,
            Instances instances,
            NodeNetworks networks,
            NetworkWatch watch) {
        this.state = state;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
        this.instances = instances;
        this.networks = networks;
        this.watch = watch;
    }

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get("overlay.matrix", "/v1/overlay/matrix", Access.operator("cluster:read"), this::matrix),
                Endpoint.get("paths.explain", "/v1/orgs/{org_id}/explain-path", Access.org("envs:read"), this::explain)
                        .withParameters(Set.of("from", "to", "port")));
    }

    private Reply matrix(Call call) {
        List<Node> all = nodes.all();
        Map<String, String> names = all.stream().collect(Collectors.toMap(Node::id, Node::name));
        ObjectNode out = Json.object();
        List<Relay> relays = state.read(OverlayRelays::all);
        ArrayNode conditions = out.putArray("conditions");
        watch.conditions()
                .forEach(each -> conditions.addObject().put("code", each.code()).put("detail", each.detail()));
        ArrayNode rows = out.putArray("nodes");
        for (Node node : all) {
            Optional<Heartbeats.Last> last = heartbeats.last(node.id());
            JsonNode reported =
                    last.map(each -> each.observed().path("overlay")).orElse(Json.object());
            ObjectNode row = rows.addObject();
            row.put("node_id", node.id()).put("name", node.name()).put("overlay_ipv6", node.overlayIpv6());
            row.put("device", textOf(reported, "device")).put("problem", textOf(reported, "problem"));
            row.put("observed_at", last.map(each -> each.at().toString()).orElse(null));
            ArrayNode peers = row.putArray("peers");
            for (JsonNode peer : reported.path("peers")) {
                String id = peer.path("node_id").asText();
                // Omit peers that have since left the cluster.
                if (names.containsKey(id)) {
                    ObjectNode cell = peers.addObject();
                    cell.put("node_id", id).put("name", names.get(id));
                    relays.stream()
                            .filter(relay -> relay.isBetween(node.id(), id))
                            .findFirst()
                            .ifPresent(relay -> cell.put("via", names.getOrDefault(relay.viaNodeId(), "")));
                    PEER_FIELDS.stream().filter(peer::hasNonNull).forEach(field -> cell.set(field, peer.get(field)));
                }
            }
        }
        return Reply.ok(out);
    }

    private static @Nullable String textOf(JsonNode object, String field) {
        return object.path(field).isTextual() ? object.path(field).asText() : null;
    }

    private Reply explain(Call call) {
        String from = call.parameter("from").orElse("");
        String to = call.parameter("to").orElse("");
        new Checks()
                .that(!from.isEmpty(), "/from", "is required: an instance id, or edge")
                .that(!to.isEmpty(), "/to", "is required: an instance id or an address")
                .that(call.parameter("port").isPresent(), "/port", "is required")
                .done();
        int port = Math.toIntExact(call.number("port", 0, 1, 65535));
        Optional<Ipv6Prefix> address = literal(to);
        Optional<Instance> target =
                address.isPresent() ? Optional.empty() : Optional.of(instances.require(call.org(), to));
        Verdict verdict;
        if (from.equals(EDGE)) {
            Instance instance = target.orElseThrow(Refusals::notFound);
            Ipv6Prefix own = Ipv6Prefix.parse(instance.overlayIpv6());
            verdict = ask(instance.nodeId(), Subnet.of(own).nodes().truncated(128), own, port);
        } else {
            Instance source = instances.require(call.org(), from);
            Ipv6Prefix own = Ipv6Prefix.parse(source.overlayIpv6());
            verdict = target.map(instance -> between(source, instance, port))
                    .orElseGet(() -> ask(source.nodeId(), own, address.orElseThrow(), port));
        }
        ObjectNode out = Json.object();
        out.put("from", from).put("to", to).put("port", port);
        out.put("allowed", verdict.rule().allows()).put("rule", verdict.rule().code());
        out.put("meaning", verdict.rule().meaning()).put("node_id", verdict.nodeId());
        return Reply.ok(out);
    }

    /** Evaluates the source node's rules and, if they allow the traffic, the target node's. */
    private Verdict between(Instance source, Instance target, int port) {
        Ipv6Prefix from = Ipv6Prefix.parse(source.overlayIpv6());
        Ipv6Prefix to = Ipv6Prefix.parse(target.overlayIpv6());
        Verdict first = ask(source.nodeId(), from, to, port);
        return first.rule().allows() ? ask(target.nodeId(), from, to, port) : first;
    }

    private Verdict ask(String nodeId, Ipv6Prefix from, Ipv6Prefix to, int port) {
        return new Verdict(
                new Paths(networks.of(nodeId).orElseThrow(Refusals::notFound)).decide(from, to, port), nodeId);
    }

    /**
     * Returns empty if the text is an id and not an address. An IPv4 address is mapped to the NAT64 address that
     * instances use.
     */
    private static Optional<Ipv6Prefix> literal(String text) {
        return text.indexOf(':') < 0 && !IPV4.matcher(text).matches() ? Optional.empty() : parsed(text);
    }

    private static Optional<Ipv6Prefix> parsed(String text) {
        try {
            return Optional.of(Translation.prefix(text).truncated(128));
        } catch (IllegalArgumentException e) {
            new Checks()
                    .error("/to", "invalid", "must be an instance id or an address")
                    .done();
            return Optional.empty();
        }
    }
}
