package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.MissingAddress;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the underlay addresses of nodes: on an operator's request, and on its reconciler thread when a node reports that another
 * address has replaced its first one. Thread-safe.
 */
public final class NodeAddresses implements Reconciler {
    /** Updates what else runs on a node's host, in the same batch. */
    @FunctionalInterface
    public interface Follower {
        void addressChanged(Draft draft, InetAddress from, InetAddress to);
    }

    private static final Logger log = LoggerFactory.getLogger(NodeAddresses.class);
    private static final int MAX_ADDRESSES = 16;

    private final Nodes nodes;
    private final Heartbeats heartbeats;
    private final SystemMutations system;
    private final Follower follower;

    public NodeAddresses(Nodes nodes, Heartbeats heartbeats, SystemMutations system, Follower follower) {
        this.nodes = nodes;
        this.heartbeats = heartbeats;
        this.system = system;
        this.follower = follower;
    }

    @Override
    public String name() {
        return "node-addresses";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public ReconcileReport reconcile() {
        List<Node> all = nodes.all();
        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        for (Node node : all) {
            heartbeats
                    .last(node.id())
                    .filter(last -> node.health() == NodeState.Health.ONLINE)
                    .flatMap(last -> reported(last.observed()))
                    // A report about an earlier address is out of date.
                    .filter(missing -> node.underlayAddress().equals(parse(missing.address())))
                    .map(MissingAddress::replacement)
                    .ifPresent(replacement -> outcomes.add(replaceFirst(node, replacement)));
        }
        return ReconcileReport.of(all.size(), outcomes);
    }

    private SystemMutations.Outcome replaceFirst(Node node, String replacement) {
        List<String> wanted = new ArrayList<>(node.underlay());
        wanted.set(0, replacement);
        SystemMutations.Outcome outcome = system.asSystem(name(), draft -> {
            draft.expect(node.key(), node.row().resourceVersion());
            set(draft, node, wanted.stream().distinct().toList());
        });
        if (outcome instanceof SystemMutations.Outcome.Applied) {
            log.info(
                    "node address changed node={} from={} to={}",
                    node.id(),
                    node.underlay().getFirst(),
                    replacement);
        }
        return outcome;
    }

    /** Adds the change to the draft. Returns false if there is none. */
    boolean set(Draft draft, Node node, List<String> wanted) {
        boolean changed = draft.decided(
                NodeDecider.decide(node.status(), new NodeCommand.SetAddresses(node.underlay(), wanted)),
                event -> Nodes.encode(node.id(), event));
        List<InetAddress> after = wanted.stream().map(InetAddress::ofLiteral).toList();
        // Nodes behind NAT may share an address, which then still leads to the other hosts.
        node.underlayAddress()
                .filter(before -> changed && !after.contains(before))
                .filter(before -> nodes.all().stream()
                        .noneMatch(other -> !other.id().equals(node.id())
                                && other.underlayAddress().equals(Optional.of(before))))
                .ifPresent(before -> follower.addressChanged(draft, before, after.getFirst()));
        return changed;
    }

    /** Returns the addresses in their normal form, or refuses the request. */
    static List<String> checked(String path, List<String> addresses) {
        new Checks()
                .that(
                        !addresses.isEmpty() && addresses.size() <= MAX_ADDRESSES,
                        path,
                        "must have 1 to " + MAX_ADDRESSES + " addresses")
                .that(
                        addresses.stream().allMatch(address -> parse(address).isPresent()),
                        path,
                        "must be IP addresses that other machines can reach, without a port or prefix length")
                .done();
        return addresses.stream()
                .map(address -> InetAddress.ofLiteral(address).getHostAddress())
                .distinct()
                .toList();
    }

    /** Returns a heartbeat's report, without any value that is not a usable address. */
    static Optional<MissingAddress> reported(JsonNode observed) {
        JsonNode report = observed.path(MissingAddress.FIELD);
        return Optional.ofNullable(field(report, "address"))
                .map(address -> new MissingAddress(address, field(report, "replacement"), field(report, "source")));
    }

    private static @Nullable String field(JsonNode report, String name) {
        return parse(report.path(name).asText())
                .map(InetAddress::getHostAddress)
                .orElse(null);
    }

    private static Optional<InetAddress> parse(String text) {
        // The JDK also accepts zones, and short forms such as 10.1, which are more likely mistakes.
        if (!text.matches("(\\d{1,3}\\.){3}\\d{1,3}|[0-9A-Fa-f]{0,4}:[0-9A-Fa-f:]{1,40}")) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.ofLiteral(text))
                    .filter(address -> !address.isLoopbackAddress()
                            && !address.isLinkLocalAddress()
                            && !address.isAnyLocalAddress()
                            && !address.isMulticastAddress());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
