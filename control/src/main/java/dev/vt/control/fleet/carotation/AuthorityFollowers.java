package dev.vt.control.fleet.carotation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.membership.StateComparison.Followers;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.EdgePresence;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tracks which members are up to date with the active CAs: they trust all of them and present a certificate from the
 * issuing one. For nodes and edges this comes from their heartbeats, received here or relayed by other servers. The
 * state is in memory only. Thread-safe.
 */
public final class AuthorityFollowers {
    private final Servers servers;
    private final Nodes nodes;
    private final Edges edges;
    private final Heartbeats heartbeats;
    private final EdgePresence presence;
    private final Supplier<List<String>> activeCas;
    private final Function<String, Followers> others;
    private final String self;

    /**
     * @param activeCas fingerprints of the CAs that this server uses
     * @param others the latest report of another server, by its id
     */
    public AuthorityFollowers(
            StateReader state,
            Nodes nodes,
            Edges edges,
            Heartbeats heartbeats,
            EdgePresence presence,
            Supplier<List<String>> activeCas,
            Function<String, Followers> others,
            String self) {
        this.servers = new Servers(state);
        this.nodes = nodes;
        this.edges = edges;
        this.heartbeats = heartbeats;
        this.presence = presence;
        this.activeCas = activeCas;
        this.others = others;
        this.self = self;
    }

    /** Returns this server's report for the other servers. */
    public Followers here() {
        List<String> authorities = activeCas.get();
        Set<String> members = new HashSet<>();
        nodes.all().stream()
                .map(Node::id)
                .filter(id -> isNodeHere(id, authorities))
                .forEach(members::add);
        edges.all().stream()
                .map(Edge::id)
                .filter(id -> isEdgeHere(id, authorities))
                .forEach(members::add);
        return new Followers(authorities, members);
    }

    /**
     * Returns the members that are not up to date.
     *
     * @param authorities CA fingerprints, the issuing CA first
     */
    List<AwaitedMember> awaited(List<String> authorities) {
        Set<String> upToDateElsewhere = new HashSet<>();
        List<AwaitedMember> out = new ArrayList<>();
        for (Servers.Server server : servers.live()) {
            Followers reported =
                    server.id().equals(self) ? new Followers(activeCas.get(), Set.of()) : others.apply(server.id());
            if (reported.authorities().equals(authorities)) {
                upToDateElsewhere.addAll(reported.members());
            } else {
                out.add(new AwaitedMember("server", server.id(), server.name()));
            }
        }
        for (Node node : nodes.all()) {
            // A node that has never connected still has the CAs that it received at enrollment.
            boolean counts =
                    node.state() != NodeState.Admission.REVOKED && node.state() != NodeState.Admission.ENROLLED;
            if (counts && !upToDateElsewhere.contains(node.id()) && !isNodeHere(node.id(), authorities)) {
                out.add(new AwaitedMember("node", node.id(), node.name()));
            }
        }
        for (Edge edge : edges.all()) {
            if (!edge.isRevoked() && !upToDateElsewhere.contains(edge.id()) && !isEdgeHere(edge.id(), authorities)) {
                out.add(new AwaitedMember("edge", edge.id(), edge.name()));
            }
        }
        return out;
    }

    private boolean isNodeHere(String id, List<String> authorities) {
        return heartbeats
                .last(id)
                .filter(last -> follows(last.observed(), authorities))
                .isPresent();
    }

    private boolean isEdgeHere(String id, List<String> authorities) {
        return presence.last(id)
                .filter(last -> follows(last.observed(), authorities))
                .isPresent();
    }

    private static boolean follows(JsonNode observed, List<String> authorities) {
        return !authorities.isEmpty()
                && MemberAuthorities.trusted(observed).equals(authorities)
                && MemberAuthorities.issuer(observed).equals(authorities.getFirst());
    }
}
