package dev.vt.control.fleet.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.ca.LateRenewals;
import dev.vt.control.fleet.edge.EdgeState.Admission;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints of edges. */
final class EdgeHandlers {
    /** The request body of a state change. */
    record StateChange(@Nullable String reason, @Nullable Boolean force) {}

    private static final String PATH = "/v1/edges";
    private static final String ITEM = PATH + "/{edge_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Edges edges;
    private final EdgePresence presence;
    private final Clock clock;

    EdgeHandlers(Mutations mutations, StateReader state, Edges edges, EdgePresence presence, Clock clock) {
        this.mutations = mutations;
        this.state = state;
        this.edges = edges;
        this.presence = presence;
        this.clock = clock;
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("cluster:read");
        Access admin = Access.operator("nodes:admin");
        return List.of(
                Endpoint.list("edges.list", PATH, read, Set.of("name"), this::list),
                Endpoint.get("edges.get", ITEM, read, call -> Reply.resource(show(find(call)))),
                Endpoint.post("edges.activate", ITEM + "/activate", admin, call -> admit(call, Admission.ACTIVE))
                        .audited(),
                Endpoint.post("edges.drain", ITEM + "/drain", admin, call -> admit(call, Admission.DRAINING))
                        .audited(),
                Endpoint.post("edges.disable", ITEM + "/disable", admin, call -> admit(call, Admission.DISABLED))
                        .audited(),
                Endpoint.post("edges.revoke", ITEM + "/revoke", admin, call -> admit(call, Admission.REVOKED))
                        .audited()
                        .withStepUp());
    }

    private Reply list(Call call) {
        return state.read(handle -> ListQuery.of("edges")
                .filter(call, "name")
                .live()
                .page(call, handle, (row, context) -> show(Edge.of(row))));
    }

    private Reply admit(Call call, Admission wanted) {
        StateChange body = call.body(StateChange.class);
        new Checks().text("/reason", body.reason(), 500).done();
        return mutations.run(
                call,
                draft -> {
                    Edge edge = find(call);
                    draft.target(edge.key(), edge.row().resourceVersion())
                            .id("edge", edge.id())
                            .resource(edge.id());
                    boolean changed = draft.decided(
                            EdgeDecider.decide(edge.status(), new EdgeCommand.Admit(wanted, body.reason())),
                            event -> Edges.encode(edge.id(), event));
                    boolean approved = wanted == Admission.ACTIVE
                            && new LateRenewals(state, draft.now()).approve(draft, edge.id());
                    if (changed || approved) {
                        String summary = changed ? edge.state() + " -> " + wanted.wire() : LateRenewals.APPROVED;
                        Audit.allowed(draft, call, call.endpoint().operation(), edge.id());
                        draft.change(Change.update("edge", edge.id(), edge.name(), summary));
                    }
                },
                id -> edges.find(id).map(this::show));
    }

    private Edge find(Call call) {
        return edges.find(call.pathParameter("edge_id")).orElseThrow(Refusals::notFound);
    }

    /** Returns the edge's row together with its latest heartbeat, which is held in memory only. */
    private ObjectNode show(Edge edge) {
        ObjectNode out = edge.json();
        EdgePresence.Last last = presence.last(edge.id()).orElse(null);
        out.put("reason_code", EdgeMonitor.isStuck(edge, clock.instant()) ? EdgeDecider.STUCK : null);
        out.put("connected", presence.isConnected(edge.id()));
        if (last != null) {
            out.put("observed_at", last.at().toString()).put("revision", last.revision());
            out.set("observed", last.observed());
        }
        return out;
    }
}
