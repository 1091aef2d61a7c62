package dev.vt.control.fleet.gossip;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.proto.Membership;
import dev.vt.api.proto.ServerList;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.health.ServiceFeature;
import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.fleet.liveness.Liveness;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.iam.audit.Audit;
import dev.vt.gossip.Addresses;
import dev.vt.gossip.Gossip;
import dev.vt.gossip.GossipMember;
import dev.vt.gossip.MemberState;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The facade of gossip on a server, and its endpoints. Nothing is sent or probed until {@link #start}. Thread-safe. */
public final class GossipFeature implements Feature {
    private static final String KEYS = "/v1/cluster/gossip-keys";
    private static final String ROTATE = "gossip_keys.rotate";

    private final ClusterDomain cluster;
    private final Nodes nodes;
    private final KeyRings rings;
    private final Rosters rosters;
    private final ServerGossip gossip;
    private final MembershipNotices notices;
    private final KeyRingReconciler reconciler;

    public GossipFeature(ClusterDomain cluster, Nodes nodes, Liveness liveness) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.rings = new KeyRings(cluster.store, cluster.keys, cluster.context.random());
        this.rosters = new Rosters(cluster.clusters, cluster.servers, nodes, rings);
        this.gossip = new ServerGossip(cluster.serverId, rosters, liveness);
        this.notices = new MembershipNotices(
                cluster.serverId, rosters, gossip, () -> cluster.config.get().detection());
        this.reconciler = new KeyRingReconciler(
                rings, rosters, nodes, liveness, gossip, cluster.context.system(), cluster.context.clock());
    }

    /**
     * Starts to gossip and to probe the nodes, in the background.
     *
     * @param host the name or address that this server advertises; may be a wildcard
     */
    public AutoCloseable start(String host) {
        return gossip.start(host);
    }

    /** Returns what the node's agent needs to find the other machines. It contains the gossip keys. */
    public Membership membership(String nodeId) {
        return notices.of(nodeId);
    }

    /** Returns the addresses of the servers, for edges. */
    public ServerList servers() {
        return notices.servers();
    }

    @Override
    public String name() {
        return "gossip";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(KeyRings.RECORDS);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }

    @Override
    public List<Endpoint> endpoints() {
        Access read = Access.operator("cluster:read");
        return List.of(
                Endpoint.get(
                                "cluster.members.list",
                                "/v1/cluster/members",
                                read,
                                call -> Reply.ok(RecordJson.write(members())))
                        .withSignature(new Signature(
                                "List the servers and nodes with their state in gossip",
                                Signature.Kind.GET,
                                null,
                                ClusterMembers.class)),
                Endpoint.get("cluster.gossip_keys.list", KEYS, read, call -> Reply.ok(keys()))
                        .withSignature(
                                new Signature("List the gossip keys", Signature.Kind.GET, null, GossipKeys.class)),
                Endpoint.post(
                                "cluster.gossip_keys.rotate",
                                KEYS + "/rotate",
                                Access.operator("cluster:admin"),
                                this::rotate)
                        .withSignature(new Signature(
                                "Start a rotation of the gossip key", Signature.Kind.UPDATE, null, GossipKeys.class))
                        .auditedAs(ROTATE)
                        .withStepUp());
    }

    public ClusterMembers members() {
        Gossip member = gossip.member();
        Map<String, GossipMember> seen = new HashMap<>(member.members());
        member.address()
                .ifPresent(own -> seen.put(
                        cluster.serverId,
                        new GossipMember(
                                cluster.serverId, MemberState.ALIVE, Addresses.text(own), ServiceFeature.VERSION, "")));
        List<ClusterMembers.Member> items = new ArrayList<>();
        cluster.servers
                .live()
                .forEach(server -> items.add(
                        item(server.id(), server.name(), ClusterMembers.Kind.SERVER, seen.remove(server.id()))));
        nodes.all().stream()
                .filter(node -> node.state() != NodeState.Admission.REVOKED)
                .forEach(node ->
                        items.add(item(node.id(), node.name(), ClusterMembers.Kind.NODE, seen.remove(node.id()))));
        long ignored = seen.values().stream()
                .filter(other -> other.state() == MemberState.ALIVE)
                .count();
        return new ClusterMembers(
                cluster.serverId, problem(), items, Math.toIntExact(ignored), member.rejectedDatagrams());
    }

    private static ClusterMembers.Member item(
            String id, String name, ClusterMembers.Kind kind, @Nullable GossipMember seen) {
        return seen == null
                ? new ClusterMembers.Member(id, name, kind, MemberState.UNKNOWN, null, null)
                : new ClusterMembers.Member(id, name, kind, seen.state(), seen.address(), seen.version());
    }

    private @Nullable String problem() {
        if (gossip.member().address().isPresent()) {
            return null;
        }
        return rosters.get().keysReadable()
                ? gossip.member().problem().orElse("gossip has not started yet")
                : "the gossip keys cannot be read without the cluster's master key";
    }

    private ObjectNode keys() {
        return RecordJson.write(rings.current()
                .map(ring -> GossipKeys.of(ring, reconciler.awaited(ring)))
                .orElse(GossipKeys.NONE));
    }

    private Reply rotate(Call call) {
        return cluster.context.mutations().run(call, draft -> rotate(call, draft), id -> Optional.of(keys()));
    }

    private void rotate(Call call, Draft draft) {
        Cluster own = cluster.clusters.require();
        draft.id("cluster", own.id()).resource(own.id());
        Optional<KeyRing> ring = rings.current();
        if (ring.isPresent() && ring.get().stage() != KeyRing.Stage.SETTLED) {
            draft.refuse(
                    Problem.of(ErrorCode.ROTATION_IN_PROGRESS, "a rotation of the gossip key is already in progress")
                            .withHint("vt cluster gossip-keys list"));
            return;
        }
        rings.advance(draft, ring.map(KeyRing::revision).orElse(0));
        Audit.allowed(draft, call, ROTATE, own.id());
        draft.change(Change.update("cluster", own.id(), own.name(), "rotates its gossip key"));
    }

    /** Returns the address that this server advertises if its machine does not have it. */
    public Optional<InetAddress> missingAddress() {
        return gossip.missingAddress();
    }
}
