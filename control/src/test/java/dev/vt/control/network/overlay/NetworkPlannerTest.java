package dev.vt.control.network.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.NodeNetwork;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.fleet.node.OverlayKey;
import dev.vt.control.network.egress.Egress;
import dev.vt.control.network.overlay.NetworkFacts.Env;
import dev.vt.control.network.overlay.NetworkFacts.Host;
import dev.vt.control.network.overlay.NetworkFacts.Placed;
import dev.vt.control.network.overlay.NetworkFacts.Relay;
import dev.vt.control.network.overlay.NetworkFacts.Target;
import dev.vt.overlay.mesh.MeshRules;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the peers, environments and routed ports that the planner computes. */
class NetworkPlannerTest {
    private static final List<String> KEYS = List.of(
            "BFsZ7AGbzW3MoUk7E5fqK9Pjo+d+FZoEa5tB8whGvS4=",
            "2KocAokWJatDuIW+Soy2BtNdA0WS2ECJ0LdfsDauSmE=",
            "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=");

    @Test
    void eachNodeHasTheOthersAsPeersWithTheirBlocks() {
        NodeNetwork network = plan(facts(List.of(node(1, true), node(2, true), node(3, true))));

        assertThat(network.subnet()).isEqualTo("fd00:1:2::/64");
        assertThat(network.peers()).extracting(NodeNetwork.Peer::nodeId).containsExactly("node_2", "node_3");
        assertThat(network.peers().getFirst().allowed()).containsExactly("fd00:1:2::2/128", "fd00:1:2:0:102::/80");
        assertThat(network.peers().getFirst().endpoints())
                .as("IPv6 first")
                .containsExactly("[fd99::2]:51820", "192.0.2.2:51820");
        assertThat(MeshRules.refusal(network)).isEmpty();
    }

    @Test
    void aNodeOutsideTheMeshHasNoPeersAndIsNoPeer() {
        assertThat(plan(facts(List.of(node(1, true), node(2, false), node(3, true))))
                        .peers())
                .extracting(NodeNetwork.Peer::nodeId)
                .containsExactly("node_3");
        assertThat(plan(facts(List.of(node(1, false), node(2, true)))).peers()).isEmpty();
    }

    @Test
    void aNodeWithoutAKeyHasNoPartInTheMesh() {
        Host keyless =
                new Host("node_2", "fd00:1:2::2", "fd00:1:2:0:102::/80", true, key(null), List.of("fd99::2"), false);

        assertThat(plan(facts(List.of(node(1, true), keyless))).peers()).isEmpty();
    }

    @Test
    void aNodeBehindNatSendsKeepalives() {
        Host nat = new Host(
                "node_1", "fd00:1:2::1", "fd00:1:2:0:101::/80", true, key(KEYS.getFirst()), List.of("192.0.2.1"), true);

        assertThat(plan(facts(List.of(nat, node(2, true)))).peers().getFirst().keepaliveS())
                .isEqualTo(25);
    }

    @Test
    void oneRouteThatInjectsTheHeaderMakesThePortOnlyForEdges() {
        NetworkFacts facts = new NetworkFacts(
                "fd00:1:2::/48",
                List.of(node(1, true)),
                List.of(new Env("env_a", "prod.shop.acme", List.of(), Egress.INTERNET)),
                List.of(
                        new Placed(
                                "inst_1",
                                "env_a",
                                "web",
                                "fd00:1:2:0:101::1",
                                true,
                                List.of(8443, 8080),
                                "prod.shop.acme"),
                        new Placed("inst_2", "env_a", "jobs", "fd00:1:2:0:101::2", false, List.of(), "prod.shop.acme")),
                List.of(
                        new Target("env_a", "web", 8443, true, false),
                        new Target("env_a", "web", 8443, false, false),
                        new Target("env_a", "web", 8080, false, false),
                        new Target("env_a", "web", 8443, false, true)),
                List.of(),
                List.of(),
                List.of("fd99::2", "fd99::1", "fd99::2"),
                List.of());

        NodeNetwork network = plan(facts);

        assertThat(network.routedPorts())
                .containsExactly(
                        new NodeNetwork.RoutedPort("fd00:1:2:0:101::1", 8080, false),
                        new NodeNetwork.RoutedPort("fd00:1:2:0:101::1", 8443, true),
                        new NodeNetwork.RoutedPort("fd00:1:2:0:101::1", 8443, false, true));
        assertThat(network.environments()).singleElement().satisfies(env -> {
            assertThat(env.members()).hasSize(2);
            assertThat(env.members().getFirst().ports()).containsExactly(8080, 8443);
            assertThat(env.internal()).isTrue();
            assertThat(env.egress()).isTrue();
        });
        assertThat(network.underlay()).containsExactly("fd99::1", "fd99::2");
    }

    @Test
    void fiftyNodesHaveNoOverlappingPrefixes() {
        List<Host> nodes = IntStream.rangeClosed(1, 50)
                .mapToObj(n -> new Host(
                        "node_" + n,
                        "fd00:1:2::" + Integer.toHexString(n),
                        "fd00:1:2:0:" + Integer.toHexString(0x100 + n) + "::/80",
                        true,
                        key(secret(n)),
                        List.of("fd99::" + Integer.toHexString(n)),
                        false))
                .toList();

        NodeNetwork network = plan(facts(nodes));

        assertThat(network.peers()).hasSize(49);
        assertThat(MeshRules.refusal(network)).isEmpty();
    }

    @Test
    void trafficBetweenPartitionedNodesUsesTheRelay() {
        NetworkFacts facts = new NetworkFacts(
                "fd00:1:2::/48",
                List.of(node(1, true), node(2, true), node(3, true)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new Relay("node_1", "node_2", "node_3")),
                List.of(),
                List.of());

        NodeNetwork cut = plan(facts);
        NodeNetwork relaying = NetworkPlanner.plan("node_3", facts, ClusterConfig.DEFAULT.network())
                .orElseThrow();

        assertThat(cut.peers().getFirst().allowed()).as("still a peer").isEmpty();
        assertThat(cut.peers().getFirst().keepaliveS()).isEqualTo(5);
        assertThat(cut.peers().getLast().allowed())
                .containsExactly("fd00:1:2::2/128", "fd00:1:2:0:102::/80", "fd00:1:2::3/128", "fd00:1:2:0:103::/80");
        assertThat(relaying.peers().getFirst().allowed()).containsExactly("fd00:1:2::1/128", "fd00:1:2:0:101::/80");
        assertThat(MeshRules.refusal(cut)).isEmpty();
    }

    @Test
    void aChangedKeyComesWithTheMomentFromWhichItIsValid() {
        Instant at = Instant.parse("2030-01-01T00:00:00Z");
        Host changed = new Host(
                "node_2",
                "fd00:1:2::2",
                "fd00:1:2:0:102::/80",
                true,
                new OverlayKey(KEYS.get(1), 2, 3, KEYS.get(2), at, at),
                List.of("fd99::2"),
                false);
        NetworkFacts facts = facts(List.of(node(1, true), changed));

        NodeNetwork.Peer peer = plan(facts).peers().getFirst();
        assertThat(peer.previousKey()).isEqualTo(KEYS.get(2));
        assertThat(peer.switchAt()).isEqualTo("2030-01-01T00:00:00Z");
        assertThat(NetworkPlanner.plan("node_2", facts, ClusterConfig.DEFAULT.network())
                        .orElseThrow()
                        .key())
                .isEqualTo(new NodeNetwork.OwnKey(KEYS.get(1), 2, 3, "2030-01-01T00:00:00Z"));
    }

    private static OverlayKey key(@Nullable String publicKey) {
        return new OverlayKey(publicKey, 1, 1, null, null, Instant.EPOCH);
    }

    private static String secret(int n) {
        byte[] bytes = new byte[32];
        bytes[0] = (byte) n;
        return java.util.Base64.getEncoder().encodeToString(bytes);
    }

    private static NodeNetwork plan(NetworkFacts facts) {
        return NetworkPlanner.plan("node_1", facts, ClusterConfig.DEFAULT.network())
                .orElseThrow();
    }

    private static NetworkFacts facts(List<Host> nodes) {
        return new NetworkFacts(
                "fd00:1:2::/48", nodes, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    private static Host node(int n, boolean inMesh) {
        return new Host(
                "node_" + n,
                "fd00:1:2::" + n,
                "fd00:1:2:0:10" + n + "::/80",
                inMesh,
                key(KEYS.get(n - 1)),
                List.of("192.0.2." + n, "fd99::" + n),
                false);
    }
}
