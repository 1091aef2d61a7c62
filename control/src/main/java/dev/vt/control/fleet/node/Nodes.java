package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.Inventory;
import dev.vt.control.crypto.ca.KnownCertificate;
import dev.vt.control.crypto.ca.RenewedCertificate;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** The facade for nodes: queries and system-initiated changes. Thread-safe. */
public final class Nodes {
    private final StateReader state;
    private final SystemMutations mutations;

    public Nodes(StateReader state, SystemMutations mutations) {
        this.state = state;
        this.mutations = mutations;
    }

    public Optional<Node> find(String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM nodes WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Node.of(row))
                .findOne());
    }

    public List<Node> all() {
        return state.read(Nodes::all);
    }

    /** Returns the hypervisor drivers that at least one active node offers. */
    public Set<String> drivers() {
        return all().stream()
                .filter(node -> node.state() == NodeState.Admission.ACTIVE)
                .flatMap(node -> node.inventory().drivers().stream())
                .map(Inventory.Driver::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The CPU architectures of active nodes. */
    public Set<String> architectures() {
        return all().stream()
                .filter(node -> node.state() == NodeState.Admission.ACTIVE)
                .map(node -> node.inventory().arch())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Like {@link #all()}, within the caller's transaction. */
    public static List<Node> all(Handle handle) {
        return handle.createQuery("SELECT * FROM nodes WHERE deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Node.of(row))
                .list();
    }

    /** Returns, by node id, the time of each node's latest event. */
    public static Map<String, Instant> changedAt(Handle handle) {
        return handle.createQuery("SELECT id, updated_at FROM nodes WHERE deleted_at IS NULL")
                .map((row, context) -> Map.entry(row.getString("id"), AggregateRow.instant(row, "updated_at")))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the region of each node that has one, by id, including deleted nodes. */
    public static Map<String, String> regions(Handle handle) {
        return handle.createQuery("SELECT id, region FROM nodes WHERE region <> ''")
                .map((row, context) -> Map.entry(row.getString("id"), row.getString("region")))
                .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** Finds the undeleted node with this WireGuard key. */
    public Optional<Node> findByWireguardKey(String publicKey) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM nodes WHERE wireguard_public_key = :key AND deleted_at IS NULL")
                .bind("key", publicKey)
                .map((row, context) -> Node.of(row))
                .findFirst());
    }

    /**
     * Returns the next ordinal that no node has ever had, including deleted nodes. The claim on the address resolves
     * races.
     */
    public int nextOrdinal() {
        List<String> taken = state.read(handle -> handle.createQuery("SELECT overlay_ipv6 FROM nodes")
                .mapTo(String.class)
                .list());
        return taken.stream().mapToInt(OverlayAddresses::ordinal).max().orElse(0) + 1;
    }

    /** Adds a new node to the draft. The caller consumes the enrollment token in the same draft. */
    public void enroll(Draft draft, String nodeId, NodeEvent.Enrolled enrolled) {
        draft.expect(Node.key(nodeId), 0)
                .require(
                        new Precondition.Claim("node_name", enrolled.name(), Node.key(nodeId)),
                        ErrorCode.NAME_TAKEN,
                        "there is another node named " + enrolled.name())
                .require(
                        new Precondition.Claim("overlay_address", enrolled.overlayIpv6(), Node.key(nodeId)),
                        ErrorCode.ADDRESS_IN_USE,
                        "the overlay address was allocated concurrently");
        String key = enrolled.wireguardPublicKey();
        if (key != null) {
            draft.require(
                    new Precondition.Claim("wireguard_key", key, Node.key(nodeId)),
                    ErrorCode.KEY_ENROLLED,
                    "the WireGuard key belongs to another node");
        }
        draft.decided(
                NodeDecider.decide(new NodeState.Absent(), new NodeCommand.Enroll(enrolled)),
                event -> encode(nodeId, event));
    }

    /** Adds the node's region to a draft that enrolls the node or expects its version. */
    public static void setRegion(Draft draft, String nodeId, String region) {
        draft.append(encode(nodeId, new NodeEvent.RegionSet(region)));
    }

    /** Changes {@code enrolled} to {@code active} when the agent first connects. */
    public SystemMutations.Outcome confirm(String nodeId) {
        return mutations.asSystem("node-monitor", draft -> decide(draft, nodeId, new NodeCommand.Confirm()));
    }

    /** Records the agent's inventory and version if they changed. */
    public SystemMutations.Outcome describe(String nodeId, ObjectNode inventory, String agentVersion) {
        return mutations.run(
                new Actor("node", nodeId),
                draft -> decide(draft, nodeId, new NodeCommand.Describe(inventory, agentVersion)));
    }

    /**
     * Records a renewed certificate for an authenticated node.
     *
     * @param renewal receives the certificate that this batch replaces; may add to the draft
     */
    public SystemMutations.Outcome renew(
            String nodeId, BiFunction<Draft, KnownCertificate, RenewedCertificate> renewal) {
        return mutations.run(new Actor("node", nodeId), draft -> {
            Node node = find(nodeId).orElseThrow(Refusals::notFound);
            draft.expect(node.key(), node.row().resourceVersion());
            NodeCommand command =
                    new NodeCommand.Renew(new NodeEvent.CertificateRenewed(renewal.apply(draft, node.certificate())));
            draft.decided(NodeDecider.decide(node.status(), command), event -> encode(nodeId, event));
        });
    }

    /** Records an observation of the monitor. */
    SystemMutations.Outcome observe(String nodeId, NodeCommand observation) {
        return mutations.asSystem("node-monitor", draft -> decide(draft, nodeId, observation));
    }

    /** Asks the node to generate a new WireGuard key. */
    SystemMutations.Outcome requestKey(String nodeId, Instant now) {
        return mutations.asSystem("overlay-keys", draft -> decide(draft, nodeId, new NodeCommand.RotateKey(now)));
    }

    /** Activates the WireGuard key that the node generated on request. */
    SystemMutations.Outcome activateKey(String nodeId, String publicKey, Instant activateAt) {
        return mutations.asSystem("overlay-keys", draft -> {
            Node node = find(nodeId).orElseThrow(Refusals::notFound);
            draft.expect(node.key(), node.row().resourceVersion());
            NodeCommand command = new NodeCommand.ActivateKey(publicKey, activateAt);
            if (draft.decided(NodeDecider.decide(node.status(), command), event -> encode(nodeId, event))) {
                draft.require(
                        new Precondition.Claim("wireguard_key", publicKey, node.key()),
                        ErrorCode.KEY_ENROLLED,
                        "the WireGuard key belongs to another node");
                String previous = node.overlayKey().publicKey();
                if (previous != null) {
                    draft.require(new Precondition.Release("wireguard_key", previous, node.key()));
                }
            }
        });
    }

    private void decide(Draft draft, String nodeId, NodeCommand command) {
        Optional<Node> node = find(nodeId);
        node.ifPresent(known -> draft.expect(known.key(), known.row().resourceVersion()));
        draft.decided(
                NodeDecider.decide(node.map(Node::status).orElse(new NodeState.Absent()), command),
                event -> encode(nodeId, event));
    }

    /** Returns the hundred nodes that were deleted last, newest first. */
    public List<Node> recentlyDeleted() {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM nodes WHERE deleted_at IS NOT NULL ORDER BY deleted_at DESC, id LIMIT 100")
                .map((row, _) -> Node.of(row))
                .list());
    }

    /** Keeps a lost node from returning while its workloads are given up. */
    public static void revokeLost(Draft draft, Node node) {
        draft.expect(node.key(), node.row().resourceVersion());
        draft.decided(
                NodeDecider.decide(node.status(), new NodeCommand.Admit(NodeState.Admission.REVOKED, "lost", false)),
                event -> encode(node.id(), event));
    }

    /** Deletes a revoked node whose workloads are all marked lost. */
    public static void deleteLost(Draft draft, Node node) {
        draft.expect(node.key(), node.row().resourceVersion())
                .require(new Precondition.ReleaseAll(node.key()))
                .append(encode(node.id(), new NodeEvent.Deleted(true)));
    }

    static NewEvent encode(String nodeId, NodeEvent event) {
        return NodeEvent.CODEC.encode(Node.key(nodeId), Owner.NONE, event);
    }

    /** Returns the nodes with these ids, including deleted ones. */
    public static Map<String, Node> byId(Handle handle, Collection<String> ids) {
        return handle.createQuery("SELECT * FROM nodes WHERE id = ANY(:ids)")
                .bindArray("ids", String.class, ids)
                .map((row, context) -> Node.of(row))
                .collect(Collectors.toMap(Node::id, node -> node));
    }

    /** Returns the node even if it is deleted. */
    public static Optional<Node> find(Handle handle, String id) {
        return Optional.ofNullable(byId(handle, List.of(id)).get(id));
    }
}
