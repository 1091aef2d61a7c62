package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.ca.LateRenewals;
import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.Precondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints of nodes. */
final class NodeHandlers {
    /** The request body of a state change. */
    record StateChange(@Nullable String reason, @Nullable Boolean force) {}

    /** The request body of an update: a JSON Merge Patch, so null removes a label. */
    record Update(
            @Nullable Map<String, @Nullable String> labels,
            @Nullable List<String> underlay) {}

    private static final String PATH = "/v1/nodes";
    private static final String ITEM = PATH + "/{node_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Nodes nodes;
    private final Heartbeats heartbeats;
    private final NodeConditions conditions;
    private final NodeAddresses addresses;
    private final Predicate<String> connected;
    private final List<NodeWorkloads> workloads;

    NodeHandlers(
            Mutations mutations,
            StateReader state,
            Nodes nodes,
            Heartbeats heartbeats,
            NodeConditions conditions,
            NodeAddresses addresses,
            Predicate<String> connected,
            List<NodeWorkloads> workloads) {
        this.mutations = mutations;
        this.state = state;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
        this.conditions = conditions;
        this.addresses = addresses;
        this.connected = connected;
        this.workloads = List.copyOf(workloads);
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("cluster:read");
        Access admin = Access.operator("nodes:admin");
        return List.of(
                Endpoint.list("nodes.list", PATH, read, Set.of("name", "status"), this::list),
                Endpoint.get("nodes.get", ITEM, read, this::get),
                Endpoint.patch("nodes.update", ITEM, admin, this::update).audited(),
                Endpoint.delete("nodes.delete", ITEM, admin, this::delete)
                        .audited()
                        .withStepUp()
                        .withParameters(Set.of("force")),
                Endpoint.post("nodes.activate", ITEM + "/activate", admin, call -> admit(call, Admission.ACTIVE))
                        .audited(),
                Endpoint.post("nodes.drain", ITEM + "/drain", admin, call -> admit(call, Admission.DRAINING))
                        .audited(),
                Endpoint.post("nodes.disable", ITEM + "/disable", admin, call -> admit(call, Admission.DISABLED))
                        .audited(),
                Endpoint.post("nodes.revoke", ITEM + "/revoke", admin, call -> admit(call, Admission.REVOKED))
                        .audited()
                        .withStepUp(),
                Endpoint.post("nodes.fence", ITEM + "/fence", admin, this::fence)
                        .audited(),
                Endpoint.post("nodes.rotate_key", ITEM + "/rotate-key", admin, this::rotateKey)
                        .audited());
    }

    private Reply list(Call call) {
        return state.read(handle -> ListQuery.of("nodes")
                .filter(call, "name")
                .filter(call, "status", "state")
                .live()
                .page(call, handle, (row, context) -> show(Node.of(row))));
    }

    private Reply get(Call call) {
        Node node = find(call);
        if (node.deleted()) {
            throw Refusals.deleted();
        }
        return Reply.resource(show(node));
    }

    /** Deletes a node. This releases its name and keys, and invalidates its certificate in the same batch. */
    private Reply delete(Call call) {
        boolean forced = call.flag("force");
        return mutations.run(
                call,
                draft -> {
                    Node node = find(call);
                    draft.target(node.key(), node.row().resourceVersion()).id("node", node.id());
                    List<String> users = node.deleted()
                            ? List.of()
                            : workloads.stream()
                                    .flatMap(each -> each.on(draft, node.id()).stream())
                                    .toList();
                    NodeCommand command = new NodeCommand.Delete(users, forced);
                    boolean accepted = draft.decided(NodeDecider.decide(node.status(), command), event -> {
                        if (event instanceof NodeEvent.Deleted(boolean lost) && lost) {
                            workloads.forEach(each -> each.lose(draft, node.id()));
                        }
                        return Nodes.encode(node.id(), event);
                    });
                    if (accepted) {
                        draft.require(new Precondition.ReleaseAll(node.key()));
                        Audit.allowed(draft, call, "nodes.delete", node.id());
                        draft.change(Change.delete("node", node.id(), node.name()));
                    }
                },
                id -> Optional.empty());
    }

    private Reply admit(Call call, Admission wanted) {
        StateChange body = call.body(StateChange.class);
        new Checks().text("/reason", body.reason(), 500).done();
        boolean forced = wanted == Admission.DRAINING && Boolean.TRUE.equals(body.force());
        return change(
                call,
                call.endpoint().operation(),
                node -> new NodeCommand.Admit(wanted, body.reason(), forced),
                node -> (node.state() == wanted ? "" : node.state().wire() + " -> ")
                        + wanted.wire()
                        + (forced ? ", forced" : ""));
    }

    private Reply fence(Call call) {
        String reason = call.body(StateChange.class).reason();
        new Checks().text("/reason", reason, 500).done();
        String who = call.caller().actor().id();
        return change(
                call,
                "nodes.fence",
                node -> new NodeCommand.Fence(who, reason, node.cutOff() || conditions.massSuspicion(node.region())),
                node -> "fenced");
    }

    private Reply rotateKey(Call call) {
        return mutations.run(
                call,
                draft -> {
                    Node node = find(call);
                    draft.target(node.key(), node.row().resourceVersion())
                            .id("node", node.id())
                            .resource(node.id());
                    if (decided(draft, node, new NodeCommand.RotateKey(draft.now()))) {
                        Audit.allowed(draft, call, "nodes.rotate_key", node.id());
                        draft.change(Change.update("node", node.id(), node.name(), "rotates its overlay key"));
                    }
                },
                id -> nodes.find(id).map(this::show));
    }

    private Reply update(Call call) {
        Update body = call.body(Update.class);
        Map<String, @Nullable String> labels = Objects.requireNonNullElse(body.labels(), Map.of());
        Optional<List<String>> underlay =
                Optional.ofNullable(body.underlay()).map(given -> NodeAddresses.checked("/underlay", given));
        return mutations.run(
                call,
                draft -> {
                    Node node = find(call);
                    draft.target(node.key(), node.row().resourceVersion())
                            .id("node", node.id())
                            .resource(node.id());
                    List<String> changes = new ArrayList<>();
                    if (decided(draft, node, new NodeCommand.SetLabels(merged(node.labels(), labels)))) {
                        changes.add("labels set");
                    }
                    if (underlay.isPresent() && addresses.set(draft, node, underlay.get())) {
                        changes.add("address " + String.join(", ", underlay.get()));
                    }
                    if (!changes.isEmpty()) {
                        Audit.allowed(draft, call, "nodes.update", node.id());
                        draft.change(Change.update("node", node.id(), node.name(), String.join("; ", changes)));
                    }
                },
                id -> nodes.find(id).map(this::show));
    }

    private static Map<String, String> merged(Map<String, String> now, Map<String, @Nullable String> patch) {
        Map<String, String> out = new TreeMap<>(now);
        patch.forEach((key, value) -> {
            if (value == null) {
                out.remove(key);
            } else {
                out.put(key, value);
            }
        });
        Checks checks = new Checks();
        NodeLabels.check(checks, "/labels", out);
        checks.done();
        return out;
    }

    private Reply change(
            Call call, String action, Function<Node, NodeCommand> command, Function<Node, String> summary) {
        return mutations.run(
                call,
                draft -> {
                    Node node = find(call);
                    draft.target(node.key(), node.row().resourceVersion())
                            .id("node", node.id())
                            .resource(node.id());
                    NodeCommand wanted = command.apply(node);
                    boolean changed = decided(draft, node, wanted);
                    boolean approved = wanted instanceof NodeCommand.Admit admit
                            && admit.wanted() == Admission.ACTIVE
                            && new LateRenewals(state, draft.now()).approve(draft, node.id());
                    if (changed || approved) {
                        String text = changed ? summary.apply(node) : LateRenewals.APPROVED;
                        Audit.allowed(draft, call, action, node.id());
                        draft.change(Change.update("node", node.id(), node.name(), text));
                    }
                },
                id -> nodes.find(id).map(this::show));
    }

    private static boolean decided(Draft draft, Node node, NodeCommand command) {
        return draft.decided(NodeDecider.decide(node.status(), command), event -> Nodes.encode(node.id(), event));
    }

    private Node find(Call call) {
        return nodes.find(call.pathParameter("node_id")).orElseThrow(Refusals::notFound);
    }

    /** Returns the node's row together with its latest heartbeat, which is held in memory only. */
    private ObjectNode show(Node node) {
        return RecordJson.write(NodeResponse.of(node, connected.test(node.id()), conditions, heartbeats));
    }
}
