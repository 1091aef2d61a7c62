package dev.vt.control.network.overlay;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.compute.instance.EnvMembers;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.testing.Queries;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.control.transport.machineapi.Sources.Networks.AffectedNodes;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that API calls result in the right network configuration in node plans. */
class NodeNetworksTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final AtomicInteger NAMES = new AtomicInteger();

    @Test
    void aJoinedNodeBecomesAPeerAndARevokedOneIsRemoved() {
        try (TestNode one = node(1)) {
            await("a plan", () -> network(one).isPresent());
            assertThat(network(one).orElseThrow().peers()).isEmpty();
            try (TestNode two = node(2)) {
                await(
                        "peers",
                        () -> peers(one).equals(List.of(two.id())) && peers(two).equals(List.of(one.id())));
                NodeNetwork.Peer peer = network(one).orElseThrow().peers().getFirst();
                assertThat(peer.endpoints()).containsExactly("[2001:db8::1]:51820");
                assertThat(peer.publicKey()).isEqualTo(key(2));

                server.operator().post("/v1/nodes/" + two.id() + "/revoke", Json.object());

                await("no peers", () -> peers(one).isEmpty());
            }
        }
    }

    @Test
    void anInstanceIsInTheNetworkOfItsNodeAndAPathIsExplained() {
        try (TestNode node = node(3)) {
            Shop shop = Shop.on(server);
            Shop other = shop.another("other");
            shop.deployed("one", Shop.MANIFEST);
            other.deployed("two", Shop.MANIFEST.replace("shop.example.com", "other.example.com"));
            await("both are ready in the plan", () -> ready(node) == 2);

            NodeNetwork network = network(node).orElseThrow();
            assertThat(network.environments())
                    .extracting(NodeNetwork.Environment::label)
                    .allMatch(label -> label.matches("prod\\.(shop|other)\\..+"));
            assertThat(network.routedPorts()).hasSize(2).allMatch(port -> port.port() == 8443 && !port.proxied());
            assertThat(network.underlay()).contains("2001:db8::1");
            String mine = instance(network, shop.envId());
            String theirs = instance(network, other.envId());

            assertThat(explain(shop, "edge", mine, 8443)).isEqualTo("true p3");
            assertThat(explain(shop, "edge", mine, 22)).isEqualTo("false p3_unrouted");
            assertThat(explain(shop, mine, theirs, 8443)).isEqualTo("false p2");
            assertThat(explain(shop, mine, "2001:db8::1", 8440)).isEqualTo("false p5");
            assertThat(explain(shop, mine, "2001:db8:ffff::1", 443)).isEqualTo("true e1");
            assertThat(explain(shop, mine, "2001:db8:ffff::1", 25)).isEqualTo("false e4");
            assertThat(explain(shop, mine, "8.8.8.8", 443)).isEqualTo("true e1");
            assertThat(explain(shop, mine, "192.168.1.1", 443)).isEqualTo("false p6");
            assertThat(server.operator()
                            .get(shop.org() + "/explain-path?from=" + mine + "&to=nonsense:&port=1")
                            .status())
                    .isEqualTo(400);
            assertThat(server.operator()
                            .get(shop.org() + "/explain-path?from=inst_none&to=" + mine + "&port=1")
                            .status())
                    .isEqualTo(404);
        }
    }

    @Test
    void aRenameChangesNoWorkloadAndKeepsTheFormerNames() {
        try (TestNode node = node(1)) {
            Shop shop = Shop.on(server).inAnotherOrg("old");
            shop.deployed("one", Shop.MANIFEST);
            await("the instance is ready", () -> ready(node) == 1);
            List<NodePlan.Assignment> before =
                    Objects.requireNonNull(node.plan()).instances();

            rename(node, shop.app(), "store", "prod.store.old");
            rename(node, shop.org(), "new", "prod.store.new");
            rename(node, shop.env(), "live", "live.store.new");

            assertThat(Objects.requireNonNull(node.plan()).instances()).isEqualTo(before);
            NodeNetwork.Environment env =
                    network(node).orElseThrow().environments().getFirst();
            assertThat(env.formerLabels()).containsExactly("prod.old.old", "prod.store.new", "prod.store.old");
            assertThat(env.members())
                    .extracting(NodeNetwork.Member::searchLabel)
                    .containsExactly("prod.old.old");

            shop.deployed("two", Shop.MANIFEST);
            await(
                    "a new instance has the new names",
                    () -> Objects.requireNonNull(node.plan()).instances().stream()
                            .anyMatch(each -> Objects.requireNonNull(each.workload())
                                    .network()
                                    .search()
                                    .equals(List.of("live.store.new.vt.internal"))));
        }
    }

    private void rename(TestNode node, String path, String name, String label) {
        assertThat(server.operator()
                        .patch(path, Json.object().put("name", name))
                        .status())
                .isEqualTo(200);
        await(
                label,
                () -> network(node)
                        .orElseThrow()
                        .environments()
                        .getFirst()
                        .label()
                        .equals(label));
    }

    @Test
    void aDeployAffectsOnlyTheNodesOfItsEnvironment() {
        try (TestNode one = node(1);
                TestNode two = node(2)) {
            await("peers", () -> peers(one).equals(List.of(two.id())));
            StateReader state = server.control().store();
            long before = state.head();
            Shop shop = Shop.on(server);
            shop.deployed("one", Shop.MANIFEST);
            await("the instance is ready", () -> ready(one) + ready(two) == 1);
            TestNode used = one.running().isEmpty() ? two : one;
            ObjectNode scale = Json.object();
            scale.putArray("scales").addObject().put("process_type", "web").put("desired", 0);
            server.operator().patch(shop.env() + "/scale", scale);
            await("the instance has stopped", () -> used.running().isEmpty());
            NodeNetworks networks = new NodeNetworks(
                    state,
                    new Clusters(state),
                    new Servers(state),
                    new EnvMembers(new EffectiveProcess()),
                    (_, _) -> Map.of(),
                    ClusterConfig.DEFAULT::network);

            Map<String, AffectedNodes> affected = new HashMap<>();
            state.events(before, 1000).forEach(event -> affected.put(event.type(), networks.affected(event)));

            assertThat(affected.get("instance.desired_state_changed"))
                    .isEqualTo(new AffectedNodes(false, Set.of(used.id())));
            assertThat(affected.get("route.created")).matches(nodes -> !nodes.all());
        }
    }

    @Test
    void anEventThatAffectsAllNodesOccupiesFewConnections() {
        List<TestNode> nodes = IntStream.rangeClosed(1, 5).mapToObj(this::node).toList();
        AtomicInteger querying = new AtomicInteger();
        AtomicInteger peak = new AtomicInteger();
        Queries.before(server, "PlanSnapshots", () -> {
            peak.accumulateAndGet(querying.incrementAndGet(), Math::max);
            // Slow queries make the builds overlap.
            LockSupport.parkNanos(2_000_000);
            querying.decrementAndGet();
        });
        try (TestNode last = node(6)) {
            await(
                    "all have the new peer",
                    () -> nodes.stream().allMatch(node -> peers(node).contains(last.id())));
            assertThat(peak.get()).isBetween(1, 2);
        } finally {
            nodes.forEach(TestNode::close);
        }
    }

    @Test
    void aPolicyIsInThePlansOfBothSidesAndExplained() {
        try (TestNode node = node(6)) {
            Shop shop = Shop.on(server);
            Shop other = shop.another("db");
            shop.deployed("one", Shop.MANIFEST.replace("shop.example.com", "six.example.com"));
            other.deployed("two", Shop.MANIFEST.replace("shop.example.com", "seven.example.com"));
            await("both are ready in the plan", () -> ready(node) == 2);
            String mine = instance(network(node).orElseThrow(), shop.envId());
            String theirs = instance(network(node).orElseThrow(), other.envId());

            TestReply opened = other.client()
                    .post(
                            other.env() + "/network-policies",
                            Json.object().put("from_env_id", shop.envId()).put("port", 5432));

            await(
                    "the plan has it",
                    () -> network(node)
                            .orElseThrow()
                            .allowances()
                            .equals(List.of(new NodeNetwork.Allowance(shop.envId(), other.envId(), 5432))));
            assertThat(explain(shop, mine, theirs, 5432)).isEqualTo("true p8");
            assertThat(explain(shop, mine, theirs, 5433)).isEqualTo("false p2");
            assertThat(explain(shop, theirs, mine, 5432)).isEqualTo("false p2");

            other.client().delete(other.org() + "/network-policies/" + opened.id());

            await("it is gone", () -> network(node).orElseThrow().allowances().isEmpty());
            shop.client().put(shop.env() + "/egress", Json.object().put("mode", "none"));
            await(
                    "its egress is closed",
                    () -> explain(shop, mine, "2001:db8:ffff::1", 443).equals("false e1_closed"));
        }
    }

    @Test
    void aNodeMakesAnotherKeyAndAllAreToldFromWhenOnItIsValid() {
        try (TestNode one = node(8);
                TestNode two = node(9)) {
            await("peers", () -> peers(two).equals(List.of(one.id())));
            String path = "/v1/nodes/" + one.id() + "/rotate-key";

            assertThat(server.operator().send("POST", path, null).status()).isEqualTo(200);

            await(
                    "it is asked",
                    () -> Objects.requireNonNull(network(one).orElseThrow().key())
                                    .wantedGeneration()
                            == 2);
            assertThat(server.operator().send("POST", path, null).code()).isEqualTo("rotation_in_progress");
            one.observes("{\"overlay\":{\"next_key\":\"" + key(77) + "\"}}");
            await(
                    "its peer knows",
                    () -> network(two)
                            .orElseThrow()
                            .peers()
                            .getFirst()
                            .publicKey()
                            .equals(key(77)));
            NodeNetwork.Peer peer = network(two).orElseThrow().peers().getFirst();
            assertThat(peer.previousKey()).isEqualTo(key(8));
            assertThat(peer.keyGeneration()).isEqualTo(2);
            assertThat(peer.switchAt()).isNotNull();
        }
    }

    @Test
    void theMatrixShowsWhatNodesSaidLast() {
        try (TestNode one = node(4);
                TestNode two = node(5)) {
            await("connected", () -> network(one).isPresent() && network(two).isPresent());

            JsonNode rows = server.operator().get("/v1/overlay/matrix").json().path("nodes");

            assertThat(rows).hasSize(2);
            assertThat(rows.findValuesAsText("node_id")).contains(one.id(), two.id());
            assertThat(rows.get(0).path("device").isNull()).isTrue();
        }
    }

    /** The gauges are sums over the latest node heartbeats. */
    @Test
    void metricsSayWhatNodesSee() {
        try (TestNode one = node(6);
                TestNode two = node(7)) {
            one.observes(
                    "{\"overlay\":{\"repairs\":2,\"errors\":1,\"drops\":{\"p2\":5},\"peers\":[{\"state\":\"up\",\"handshake_age_s\":17}]}}");
            two.observes(
                    "{\"overlay\":{\"repairs\":1,\"errors\":3,\"drops\":{\"p2\":4},\"peers\":[{\"state\":\"down\"}]}}");

            await("both nodes have reported", () -> scrape().contains("vt_net_drops{reason=\"p2\"} 9"));

            assertThat(scrape())
                    .contains(
                            "vt_overlay_repairs 3",
                            "vt_overlay_apply_errors 4",
                            "vt_overlay_handshake_age_max_seconds 17",
                            "vt_overlay_peers{state=\"down\"} 1",
                            "vt_overlay_peers{state=\"up\"} 1",
                            "vt_overlay_relays 0");
        }
    }

    private String scrape() {
        return new String(server.operator().get("/metrics").body(), StandardCharsets.UTF_8);
    }

    private TestNode node(int number) {
        String name = "node-" + NAMES.incrementAndGet();
        try (TestMember stranger = TestMember.stranger(server)) {
            return TestNode.of(stranger.as(stranger.enroll(
                    TestMember.request("node", TestMember.token(server, "node"), name, stranger.pair()).toBuilder()
                            .setWireguardPublicKey(key(number))
                            .build())));
        }
    }

    private static String key(int number) {
        byte[] bytes = new byte[32];
        bytes[0] = (byte) number;
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static Optional<NodeNetwork> network(TestNode node) {
        NodePlan plan = node.plan();
        return plan == null ? Optional.empty() : Optional.ofNullable(plan.network());
    }

    private static List<String> peers(TestNode node) {
        return network(node).stream()
                .flatMap(network -> network.peers().stream())
                .map(NodeNetwork.Peer::nodeId)
                .toList();
    }

    private static long ready(TestNode node) {
        return network(node).stream()
                .flatMap(network -> network.environments().stream())
                .flatMap(env -> env.members().stream())
                .filter(NodeNetwork.Member::ready)
                .count();
    }

    private static String instance(NodeNetwork network, String envId) {
        return Objects.requireNonNull(network.environments().stream()
                        .filter(env -> env.envId().equals(envId))
                        .findFirst()
                        .orElse(null))
                .members()
                .getFirst()
                .instanceId();
    }

    private String explain(Shop shop, String from, String to, int port) {
        TestReply reply =
                server.operator().get(shop.org() + "/explain-path?from=" + from + "&to=" + to + "&port=" + port);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
        return reply.json().path("allowed").asText() + " "
                + reply.json().path("rule").asText();
    }
}
