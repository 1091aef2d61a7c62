package dev.vt.control.fleet.edge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.crypto.ca.KnownCertificate;
import dev.vt.control.crypto.ca.RenewedCertificate;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import java.net.InetAddress;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The facade for edges: queries, and the recording of their reports. Thread-safe. */
public final class Edges {
    private final StateReader state;
    private final SystemMutations mutations;

    public Edges(StateReader state, SystemMutations mutations) {
        this.state = state;
        this.mutations = mutations;
    }

    public Optional<Edge> find(String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM edges WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Edge.of(row))
                .findOne());
    }

    public List<Edge> all() {
        return state.read(Edges::all);
    }

    /** Like {@link #all()}, within the caller's transaction. */
    public static List<Edge> all(Handle handle) {
        return handle.createQuery("SELECT * FROM edges WHERE deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Edge.of(row))
                .list();
    }

    /**
     * The status of a route on one edge.
     *
     * @param status {@code bound} or {@code failed}
     */
    public record RouteOnEdge(
            String edgeId, String status, @Nullable String reasonCode) {}

    /** Returns the edges that accept new clients, ordered by id, within the caller's transaction. */
    public static List<Edge> serving(Handle handle) {
        return handle.createQuery("SELECT * FROM edges ORDER BY id").map((row, context) -> Edge.of(row)).list().stream()
                .filter(Edge::serves)
                .toList();
    }

    /** Returns the status of a route on each edge, within the caller's transaction. */
    public static List<RouteOnEdge> of(Handle handle, String routeId) {
        return handle.createQuery("SELECT * FROM route_edges WHERE route_id = :route ORDER BY edge_id")
                .bind("route", routeId)
                .map((row, context) -> routeOnEdge(row))
                .list();
    }

    /** Like {@link #of(Handle, String)}, for every route on which an edge has reported. */
    public static Map<String, List<RouteOnEdge>> byRoute(Handle handle) {
        return handle.createQuery("SELECT * FROM route_edges ORDER BY edge_id")
                .map((row, context) -> Map.entry(row.getString("route_id"), routeOnEdge(row)))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private static RouteOnEdge routeOnEdge(ResultSet row) throws SQLException {
        return new RouteOnEdge(row.getString("edge_id"), row.getString("status"), row.getString("reason_code"));
    }

    /** Adds a new edge to the draft. The caller consumes the enrollment token in the same draft. */
    public void enroll(Draft draft, String edgeId, String name, List<String> addresses, String certFingerprint) {
        draft.expect(Edge.key(edgeId), 0)
                .require(
                        new Precondition.Claim("edge_name", name, Edge.key(edgeId)),
                        ErrorCode.NAME_TAKEN,
                        "there is another edge named " + name);
        draft.decided(
                EdgeDecider.decide(
                        new EdgeState.Absent(),
                        new EdgeCommand.Enroll(new EdgeEvent.Enrolled(name, addresses, null, certFingerprint, true))),
                event -> encode(edgeId, event));
    }

    /** Adds the edge's region to a draft that enrolls the edge or expects its version. */
    public static void setRegion(Draft draft, String edgeId, String region) {
        draft.append(encode(edgeId, new EdgeEvent.RegionSet(region)));
    }

    /**
     * Records a renewed certificate for an authenticated edge.
     *
     * @param renewal receives the certificate that this batch replaces; may add to the draft
     */
    public SystemMutations.Outcome renew(
            String edgeId, BiFunction<Draft, KnownCertificate, RenewedCertificate> renewal) {
        return mutations.run(new Actor("edge", edgeId), draft -> {
            Edge edge = find(edgeId).orElseThrow(Refusals::notFound);
            draft.expect(edge.key(), edge.row().resourceVersion());
            EdgeCommand command =
                    new EdgeCommand.Renew(new EdgeEvent.CertificateRenewed(renewal.apply(draft, edge.certificate())));
            draft.decided(EdgeDecider.decide(edge.status(), command), event -> encode(edgeId, event));
        });
    }

    /** Adds to the draft that the edges with a node's former address, which share its host, have the new one. */
    public void replaceAddress(Draft draft, InetAddress from, InetAddress to) {
        for (Edge edge : all()) {
            List<String> before =
                    edge.addresses().valueStream().map(JsonNode::asText).toList();
            List<String> after = before.stream()
                    .map(address -> InetAddress.ofLiteral(address).equals(from) ? to.getHostAddress() : address)
                    .toList();
            if (!edge.isRevoked() && !after.equals(before)) {
                draft.expect(edge.key(), edge.row().resourceVersion())
                        .append(encode(
                                edge.id(),
                                new EdgeEvent.AddressesSet(
                                        after.stream().distinct().toList())));
            }
        }
    }

    /** Revokes and deletes an edge whose machine was lost, which frees its name. */
    public void deleteLost(Draft draft, Edge edge) {
        decide(draft, edge.id(), new EdgeCommand.Admit(EdgeState.Admission.REVOKED, "lost"));
        draft.require(new Precondition.ReleaseAll(edge.key())).append(encode(edge.id(), new EdgeEvent.Deleted()));
    }

    /** Changes {@code enrolled} to {@code active} when the edge first connects. */
    public SystemMutations.Outcome confirm(String edgeId) {
        return mutations.run(new Actor("edge", edgeId), draft -> decide(draft, edgeId, new EdgeCommand.Confirm()));
    }

    SystemMutations.Outcome giveUp(String edgeId) {
        return mutations.asSystem("edge-monitor", draft -> decide(draft, edgeId, new EdgeCommand.GiveUp()));
    }

    private void decide(Draft draft, String edgeId, EdgeCommand command) {
        Edge edge = find(edgeId).orElseThrow(Refusals::notFound);
        draft.expect(edge.key(), edge.row().resourceVersion());
        draft.decided(EdgeDecider.decide(edge.status(), command), event -> encode(edgeId, event));
    }

    /** Records whether an edge could bind a route. Appends an event only if the status changed. */
    public SystemMutations.Outcome routeStatus(
            String edgeId, String routeId, String status, @Nullable String reasonCode) {
        return mutations.run(new Actor("edge", edgeId), draft -> {
            Edge edge = find(edgeId).orElseThrow();
            String known = state.read(handle -> handle.createQuery(
                            "SELECT status || ':' || coalesce(reason_code, '') FROM route_edges WHERE route_id = :route AND edge_id = :edge")
                    .bind("route", routeId)
                    .bind("edge", edgeId)
                    .mapTo(String.class)
                    .findOne()
                    .orElse(""));
            if (known.equals(status + ":" + Objects.requireNonNullElse(reasonCode, ""))) {
                return;
            }
            draft.expect(edge.key(), edge.row().resourceVersion())
                    .append(encode(edgeId, new EdgeEvent.RouteStatusChanged(routeId, status, reasonCode)));
        });
    }

    /**
     * Records that the edge rejected a routing table and continues with its previous one. Appends an event only if the
     * reason changed.
     */
    public SystemMutations.Outcome configRejected(String edgeId, String reasonCode) {
        return mutations.run(new Actor("edge", edgeId), draft -> {
            Edge edge = find(edgeId).orElseThrow();
            if (reasonCode.equals(edge.rejectedReason())) {
                return;
            }
            draft.expect(edge.key(), edge.row().resourceVersion())
                    .append(encode(edgeId, new EdgeEvent.ConfigRejected(reasonCode)));
        });
    }

    /** Clears the reason of an earlier rejection, if there is one. If this fails, the next table repeats it. */
    public void configAccepted(String edgeId) {
        SystemMutations.Outcome _ = mutations.run(new Actor("edge", edgeId), draft -> {
            Edge edge = find(edgeId).orElseThrow();
            if (edge.rejectedReason() != null) {
                draft.expect(edge.key(), edge.row().resourceVersion())
                        .append(encode(edgeId, new EdgeEvent.ConfigAccepted()));
            }
        });
    }

    static NewEvent encode(String edgeId, EdgeEvent event) {
        return EdgeEvent.CODEC.encode(Edge.key(edgeId), Owner.NONE, event);
    }
}
