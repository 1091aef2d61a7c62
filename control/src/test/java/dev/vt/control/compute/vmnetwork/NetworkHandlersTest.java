package dev.vt.control.compute.vmnetwork;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodeNetwork.Segment;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.WorkloadSpec.Joined;
import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import dev.vt.overlay.lan.HostLinks;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Networks through the HTTP API, and their effect on node plans. */
class NetworkHandlersTest {
    private static final String IMAGE = "registry.test/db:17";

    @RegisterExtension
    final TestServer server = new TestServer();

    private String vm(String name) {
        return server.operator()
                .post("/v1/vms", Json.object().put("name", name).put("image", IMAGE))
                .id();
    }

    private TestReply network(String name, String cidr6) {
        return server.operator()
                .post(
                        "/v1/networks",
                        Json.object().put("name", name).put("cidr6", cidr6).put("cidr4", "10.9.0.0/24"));
    }

    private TestReply join(String network, String vm) {
        return server.operator()
                .post("/v1/networks/" + network + "/vms", Json.object().put("vm_id", vm));
    }

    private String status(String vm) {
        return server.operator().get("/v1/vms/" + vm).json().path("status").asText();
    }

    private void start(String vm) {
        server.operator().send("POST", "/v1/vms/" + vm + "/start", null);
        await("running", () -> status(vm).equals("running"));
    }

    @Test
    void vmsOnTwoNodesAreToldOfEachOther() {
        server.images().put(IMAGE, "db");
        try (TestNode one = TestNode.on(server, "worker-1");
                TestNode two = TestNode.on(server, "worker-2")) {
            String lan = network("lan", "fd55::/64").id();
            String a = vm("a");
            String b = vm("b");
            JsonNode joined = join(lan, a).resource().path("vms").path(0);
            assertThat(joined.path("ipv6").asText()).isEqualTo("fd55::1");
            assertThat(join(lan, b).status()).isEqualTo(200);
            start(a);
            start(b);

            String home =
                    server.operator().get("/v1/vms/" + a).json().path("node_id").asText();
            String other =
                    server.operator().get("/v1/vms/" + b).json().path("node_id").asText();
            TestNode node = one.id().equals(home) ? one : two;
            Joined nic = nic(node, a);
            assertThat(nic.ipv6()).isEqualTo("fd55::1/64");
            assertThat(nic.ipv4()).isEqualTo("10.9.0.1/24");
            await("both nodes know", () -> {
                List<Segment> segments = segments(node);
                return segments.size() == 1 && segments.getFirst().stations().size() == (home.equals(other) ? 0 : 1);
            });

            assertThat(join(network("other", "fd55::/64").id(), a).code())
                    .as("it runs")
                    .isEqualTo("vm_must_stop");
            assertThat(server.operator().delete("/v1/networks/" + lan).code()).isEqualTo("network_in_use");
            // A deleted VM leaves its networks.
            for (String vm : List.of(a, b)) {
                assertThat(server.operator()
                                .delete("/v1/vms/" + vm + "?force=true")
                                .status())
                        .isEqualTo(200);
            }
            assertThat(server.operator().delete("/v1/networks/" + lan).status()).isEqualTo(200);
            await(
                    "no node has it",
                    () -> segments(one).isEmpty() && segments(two).isEmpty());
        }
    }

    @Test
    void aVmInABridgedNetworkWaitsForANodeWithTheBridge() {
        server.images().put(IMAGE, "db");
        try (TestNode without = TestNode.on(server, "worker-1");
                TestNode with = TestNode.on(server, "worker-2")) {
            assertThat(bridged("{'name':'office','vlan':20}").code()).isEqualTo("invalid_argument");
            assertThat(bridged("{'name':'office','bridge':'br0 up'}").code()).isEqualTo("invalid_argument");
            assertThat(bridged("{'name':'office','bridge':'br0','cidr4':'10.9.0.0/24'}")
                            .code())
                    .isEqualTo("invalid_argument");
            String office =
                    bridged("{'name':'office','bridge':'br0','vlan':20}").id();
            String vm = vm("a");
            String mac = join(office, vm).resource().at("/vms/0/mac").asText();
            reportBridge(without, "br1");
            server.operator().send("POST", "/v1/vms/" + vm + "/start", null);
            await(
                    "blocked",
                    () -> server.operator()
                            .get("/v1/vms/" + vm)
                            .json()
                            .path("reason_code")
                            .asText()
                            .equals("network_unavailable"));
            await(
                    "explained",
                    () -> server.operator()
                            .get("/v1/placement/explain/vms/" + vm)
                            .json()
                            .findValuesAsText("detail")
                            .contains("network office: the node has no bridge or interface br0 (it has br1)"));

            reportBridge(with, "br0");
            await("running", () -> status(vm).equals("running"));
            Joined nic = nic(with, vm);
            assertThat(nic.lan()).isEqualTo(new Lan("br0", 20));
            assertThat(nic.mac()).isEqualTo(mac);
            assertThat(nic.mtu()).isEqualTo(1500);
            assertThat(segments(with)).isEmpty();
            TestReply refused = server.operator()
                    .post("/v1/vms/" + vm + "/migrate", Json.object().put("node_id", without.id()));
            assertThat(refused.json().toString()).contains("node_not_eligible", "no bridge or interface br0");
        }
    }

    private TestReply bridged(String body) {
        return server.operator().post("/v1/networks", (ObjectNode) Json.parse(body.replace('\'', '"')));
    }

    private static void reportBridge(TestNode node, String name) {
        HostLinks links =
                new HostLinks(List.of(new HostLinks.Link(name, true, 1500, true, false, null, null, 0)), true);
        node.observes(Json.object().set(HostLinks.OBSERVED, Json.toTree(links)).toString());
    }

    private static Joined nic(TestNode node, String vm) {
        return Objects.requireNonNull(plan(node).vms().stream()
                        .filter(planned -> planned.vmId().equals(vm))
                        .findFirst()
                        .orElseThrow()
                        .spec())
                .network()
                .joined()
                .getFirst();
    }

    private static NodePlan plan(TestNode node) {
        return Objects.requireNonNull(node.plan());
    }

    private static List<Segment> segments(TestNode node) {
        return Objects.requireNonNull(plan(node).network()).segments();
    }

    @Test
    void aNetworkOfOneNodeHasNoWayToOthers() {
        server.images().put(IMAGE, "db");
        try (TestNode node = TestNode.on(server, "worker-1")) {
            String lan = network("lan", "fd55::/64").id();
            String path = "/v1/networks/" + lan;
            JsonNode changed = server.operator()
                    .patch(
                            path,
                            Json.object().put("name", "bus").put("span", "node").put("mtu", 9000))
                    .resource();
            assertThat(changed.path("span").asText()).isEqualTo("node");
            String vm = vm("a");
            assertThat(join(lan, vm).status()).isEqualTo(200);
            start(vm);
            await("the node knows", () -> segments(node).equals(List.of(Segment.ofOneNode(lan, 9000))));
            assertThat(nic(node, vm).mtu()).isEqualTo(9000);

            assertThat(server.operator()
                            .patch(path, Json.object().put("cidr6", "fd56::/64"))
                            .code())
                    .isEqualTo("network_in_use");
            assertThat(server.operator()
                            .patch(path, Json.object().put("name", "bus2"))
                            .status())
                    .isEqualTo(200);
            // Both earlier names are free again.
            assertThat(network("lan", "fd55::/64").status()).isEqualTo(201);
            assertThat(network("bus", "fd55::/64").status()).isEqualTo(201);
            assertThat(network("bus2", "fd55::/64").code()).isEqualTo("name_taken");
        }
    }

    @Test
    void refusesWhatDoesNotFit() {
        server.images().put(IMAGE, "db");
        TestReply lan = network("lan", "fd55::/64");
        assertThat(lan.status()).as(lan.toString()).isEqualTo(201);
        assertThat(network("lan", "fd56::/64").code()).isEqualTo("name_taken");
        assertThat(network("bad", "fe80::/64").code()).isEqualTo("invalid_argument");
        assertThat(server.operator()
                        .post("/v1/networks", Json.object().put("name", "any"))
                        .resource()
                        .path("cidr6")
                        .asText())
                .matches("fd.*::/64");
        assertThat(network("bad", "nonsense").code()).isEqualTo("invalid_argument");
        String vm = vm("a");
        ObjectNode asked = Json.object().put("vm_id", vm).put("ipv4", "10.9.0.5");
        String vms = "/v1/networks/" + lan.id() + "/vms";
        assertThat(server.operator()
                        .post(vms, asked)
                        .resource()
                        .at("/vms/0/ipv4")
                        .asText())
                .isEqualTo("10.9.0.5");
        assertThat(server.operator().post(vms, asked.put("vm_id", vm("b"))).code())
                .isEqualTo("address_in_use");
        for (int n = 2; n <= 3; n++) {
            assertThat(join(network("lan" + n, "fd55::/64").id(), vm).status()).isEqualTo(200);
        }
        assertThat(join(network("lan4", "fd55::/64").id(), vm).code()).isEqualTo("invalid_state");
        assertThat(server.operator()
                        .delete(vms + "/" + vm)
                        .resource()
                        .path("vms")
                        .isEmpty())
                .isTrue();
        assertThat(server.operator().delete(vms + "/" + vm).receiptStatus()).isEqualTo("unchanged");
    }
}
