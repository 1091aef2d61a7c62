package dev.vt.control.compute.relocation;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.GuestCpu;
import dev.vt.kernel.GuestCpus;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Policies, explanations, drains and the rebalancer, through the HTTP API and two in-memory agents. */
class RelocationTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final String IMAGE = "registry.test/db:17";
    private static final String POLICIES = "/v1/placement-policies";

    private TestReply post(String path, String json) {
        return server.operator().post(path, Json.parse(json.replace('\'', '"')));
    }

    private TestReply patch(String path, String json) {
        return server.operator().patch(path, (ObjectNode) Json.parse(json.replace('\'', '"')));
    }

    private JsonNode get(String path) {
        return server.operator().get(path).json();
    }

    private String vm(String name, int memoryGib, String settings) {
        TestReply reply = post(
                "/v1/vms",
                "{'name':'%s','image':'%s','start':true,'resources':{'memory_bytes':%d},%s}"
                        .formatted(name, IMAGE, (long) memoryGib << 30, settings));
        assertThat(reply.status()).as(reply.toString()).isEqualTo(201);
        return reply.id();
    }

    private JsonNode awaitVm(String id, String field, String value) {
        await(
                id + " " + field + " " + value,
                () -> get("/v1/vms/" + id).path(field).asText().equals(value)
                        && get("/v1/vms/" + id).path("operation").isNull());
        return get("/v1/vms/" + id);
    }

    private String nodeOf(String vm) {
        return awaitVm(vm, "status", "running").path("node_id").asText();
    }

    private TestNode node(String name) {
        TestNode node = TestNode.on(server, name);
        await(
                "active",
                () -> get("/v1/nodes/" + node.id()).path("state").asText().equals("active"));
        return node;
    }

    @Test
    void rulesHoldFromCreationThroughDrainRebalancingAndPreemption() {
        server.images().put(IMAGE, "db");
        try (TestNode first = node("first");
                TestNode second = node("second")) {
            String policy = createsAPolicy();
            String settings = "'policy':'apart','labels':{'role':'db'}";
            String one = vm("db-1", 1, settings + ",'node_id':'" + first.id() + "'");
            assertThat(nodeOf(one)).isEqualTo(first.id());
            String two = vm("db-2", 1, "'labels':{'role':'db'}");
            assertThat(nodeOf(two)).isEqualTo(second.id());
            refusesWhatBreaksTheRule(policy, two, first.id(), vm("db-3", 1, settings));
            drains(first.id(), second.id(), one);
            rebalances(first.id(), one);
            preempts(second.id());
            configures(one);
            placesInstances();
        }
    }

    private void reportCpu(TestNode node, String model, String... features) {
        GuestCpus cpus = new GuestCpus(new GuestCpu(model, List.of(features)), List.of());
        JsonNode reported = Json.toTree(Map.of("sim", cpus));
        node.observes(Json.object().set(GuestCpus.OBSERVED, reported).toString());
        await(
                "heartbeat",
                () -> get("/v1/nodes/" + node.id())
                        .path("observed")
                        .path(GuestCpus.OBSERVED)
                        .equals(reported));
    }

    @Test
    void aRunningVmMovesOnlyToANodeWithItsCpu() {
        server.images().put(IMAGE, "db");
        try (TestNode first = node("first");
                TestNode second = node("second")) {
            reportCpu(first, "Milan", "aes", "sse2");
            String vm = vm("db", 1, "'node_id':'" + first.id() + "'");
            assertThat(nodeOf(vm)).isEqualTo(first.id());

            reportCpu(second, "Rome", "aes", "sse2");
            TestReply refused = post("/v1/vms/" + vm + "/migrate", "{'node_id':'" + second.id() + "'}");
            assertThat(refused.code()).isEqualTo("node_not_eligible");
            assertThat(refused.json().toString()).contains("the VM runs on the CPU Milan, and the target has Rome");

            reportCpu(second, "Milan", "sse2");
            assertThat(get("/v1/placement/explain/vms/" + vm).findValuesAsText("detail"))
                    .contains("the target lacks the CPU features aes");
            post("/v1/nodes/" + first.id() + "/drain", "{}");
            await(
                    "blocked",
                    () -> get("/v1/nodes/" + first.id() + "/drain-status")
                            .findValuesAsText("reason_code")
                            .contains("migration_incompatible"));

            reportCpu(second, "Milan", "aes", "sbpb", "sse2");
            awaitVm(vm, "node_id", second.id());
        }
    }

    private String createsAPolicy() {
        assertThat(post(POLICIES, "{'name':'bad','rules':[{'effect':'forbid','on':'vm_labels','selector':['a b']}]}")
                        .code())
                .isEqualTo("invalid_argument");
        assertThat(post(POLICIES, "{'name':'bad','rules':[{'selector':[null]},null]}")
                        .code())
                .isEqualTo("invalid_argument");
        String body = "{'name':'apart','rules':[{'effect':'forbid','on':'vm_labels','selector':['role=db']}]}";
        TestReply created = post(POLICIES, body);
        assertThat(created.resource().path("priority").asInt())
                .as(created.toString())
                .isEqualTo(500);
        assertThat(post(POLICIES, body).code()).isEqualTo("name_taken");
        assertThat(post("/v1/vms", "{'name':'x','image':'" + IMAGE + "','policy':'absent'}")
                        .code())
                .isEqualTo("not_found");
        return POLICIES + "/" + created.id();
    }

    private void refusesWhatBreaksTheRule(String policy, String placed, String otherNode, String homeless) {
        awaitVm(homeless, "reason_code", "policy_violated");
        assertThat(get("/v1/placement/explain/vms/" + homeless).findValuesAsText("detail"))
                .contains(
                        "policy apart (forbid vm_labels role=db): VM db-1 is on the node",
                        "policy apart (forbid vm_labels role=db): VM db-2 is on the node");
        assertThat(post("/v1/vms/" + placed + "/migrate", "{'node_id':'" + otherNode + "'}")
                        .code())
                .as("symmetric")
                .isEqualTo("node_not_eligible");
        assertThat(server.operator().delete(policy).code()).isEqualTo("in_use");
        server.operator().delete("/v1/vms/" + homeless + "?force=true");
    }

    private void drains(String node, String other, String stuck) {
        assertThat(post("/v1/vms/" + stuck + "/clone", "{'name':'copy','start':true}")
                        .code())
                .isEqualTo("node_not_eligible");
        String free = vm("free", 1, "'node_id':'" + node + "'");
        assertThat(nodeOf(free)).isEqualTo(node);
        post("/v1/nodes/" + node + "/drain", "{}");
        JsonNode moved = awaitVm(free, "node_id", other);
        assertThat(moved.path("run_epoch").asInt()).as("it was not restarted").isEqualTo(1);
        JsonNode left = get("/v1/nodes/" + node + "/drain-status").path("workloads");
        assertThat(left.findValuesAsText("name")).containsExactly("db-1");
        assertThat(left.findValuesAsText("progress")).containsExactly("blocked");
        assertThat(nodeOf(stuck)).isEqualTo(node);

        assertThat(post("/v1/nodes/" + node + "/drain", "{'force':true}")
                        .resource()
                        .path("drain_forced")
                        .asBoolean())
                .isTrue();
        assertThat(awaitVm(stuck, "status", "stopped").path("node_id").asText()).isEqualTo(node);
        post("/v1/nodes/" + node + "/activate", "{}");
    }

    /** A VM that gets a policy later breaks its rule until it is rebalanced. */
    private void rebalances(String node, String db) {
        String rival = vm("rival", 1, "'node_id':'" + node + "','policy':'apart'");
        assertThat(nodeOf(rival)).as("a stopped VM blocks no start").isEqualTo(node);
        TestReply refused = server.operator().send("POST", "/v1/vms/" + db + "/start", null);
        assertThat(refused.code()).isEqualTo("node_not_eligible");
        assertThat(refused.json().toString()).contains("VM rival", "vt vms migrate db-1");
        server.operator().delete("/v1/vms/" + rival + "?force=true");
        await("deleted", () -> server.operator().get("/v1/vms/" + rival).status() != 200);

        server.operator().send("POST", "/v1/vms/" + db + "/start", null);
        String late = vm("late", 1, "'node_id':'" + node + "'");
        assertThat(List.of(nodeOf(db), nodeOf(late))).containsOnly(node);
        post(POLICIES, "{'name':'elsewhere','rules':[{'effect':'forbid','on':'node_labels','selector':['old']}]}");
        patch("/v1/nodes/" + node, "{'labels':{'old':'yes'}}");
        assertThat(patch("/v1/vms/" + late, "{'policy':'elsewhere'}")
                        .resource()
                        .path("policy")
                        .asText())
                .isEqualTo("elsewhere");
        assertThat(get("/v1/rebalance/plan").path("resting_vms").asInt())
                .as("the drained VM")
                .isEqualTo(1);
        assertThat(get("/v1/rebalance/plan").at("/moves/0/vm_name").asText()).isEqualTo("late");
        TestReply run = server.operator().send("POST", "/v1/rebalance/run", null);
        assertThat(run.json().at("/receipt/changes/0/name").asText())
                .as(run.toString())
                .isEqualTo("late");
        await("moved", () -> !nodeOf(late).equals(node));
        assertThat(patch("/v1/vms/" + late, "{'policy':null}")
                        .resource()
                        .path("policy")
                        .isNull())
                .isTrue();
    }

    private void preempts(String node) {
        String spot = vm("spot", 3, "'preemptible':true,'node_id':'" + node + "'");
        nodeOf(spot);
        TestReply urgent = post(POLICIES, "{'name':'urgent'}");
        String important = vm("important", 3, "'policy':'urgent','node_id':'" + node + "'");
        awaitVm(important, "reason_code", "no_capacity_memory");
        patch(POLICIES + "/" + urgent.id(), "{'priority':900}");
        assertThat(nodeOf(important)).isEqualTo(node);
        assertThat(awaitVm(spot, "status", "stopped").path("preempted_by").asText())
                .isEqualTo(important);
    }

    private void configures(String vm) {
        assertThat(get("/v1/placement/explain/vms/" + vm).path("strategy").asText())
                .isEqualTo("most_free");
        JsonNode config = Json.parse("""
                {"document": {"scheduler": {"vm_strategy": "binpack", "rebalance_gain_percent": 40, "rebalance_moves": 5,
                                            "respread_after_seconds": 1}}}""");
        assertThat(server.operator()
                        .ifMatch(0)
                        .put("/v1/cluster/config", config)
                        .status())
                .isEqualTo(200);
        await(
                "configured",
                () -> get("/v1/rebalance/plan").path("min_gain_percent").asInt() == 40);
        assertThat(get("/v1/rebalance/plan").path("free_slots").asInt()).isEqualTo(5);
        assertThat(get("/v1/placement/explain/vms/" + vm).path("strategy").asText())
                .isEqualTo("binpack");
    }

    private static List<String> readyNodes(Shop shop) {
        return shop.client()
                .get(shop.env() + "/instances")
                .json()
                .path("items")
                .valueStream()
                .filter(each -> each.path("status").asText().equals("ready")
                        && each.at("/desired/state").asText().equals("running"))
                .map(each -> each.path("node_id").asText())
                .toList();
    }

    private void spreadsOutOnceAllowed(Shop shop, String policy) {
        shop.client().patch(shop.env() + "/scale", (ObjectNode)
                Json.parse("{\"scales\":[{\"process_type\":\"web\",\"desired\":2}]}"));
        await("scaled", () -> readyNodes(shop).size() == 2);
        assertThat(Set.copyOf(readyNodes(shop))).hasSize(1);
        patch(policy, "{'rules':[]}");
        await("spread out", () -> {
            List<String> nodes = readyNodes(shop);
            return nodes.size() == 2 && Set.copyOf(nodes).size() == 2;
        });
    }

    private void placesInstances() {
        Shop shop = Shop.on(server);
        String manifest = Shop.MANIFEST + "[processes.web.placement]\npolicy = \"web\"\n";
        shop.confirmNone();
        assertThat(shop.deploy(shop.released("v1", manifest)).code()).isEqualTo("node_not_eligible");
        String policy = POLICIES + "/"
                + post(POLICIES, "{'name':'web','rules':[{'effect':'require','on':'node_labels','selector':['old']}]}")
                        .id();
        shop.deployed("v2", manifest);
        JsonNode explained = get("/v1/placement/explain/envs/" + shop.envId() + "/processes/web");
        assertThat(explained.path("nodes").findValuesAsText("reason_code")).containsExactly("policy_violated");
        String instances = shop.env() + "/instances";
        await(
                "allocated",
                () -> shop.client().get(instances).json().path("items").size() > 0);
        JsonNode instance = get("/v1/placement/explain/instances/"
                + shop.client().get(instances).json().at("/items/0/id").asText());
        assertThat(instance.path("current_node_id")).isEqualTo(explained.path("chosen_node_id"));
        assertThat(server.operator().delete(policy).code()).isEqualTo("in_use");
        spreadsOutOnceAllowed(shop, policy);
        String unused = POLICIES + "/"
                + get(POLICIES + "?name=elsewhere").at("/items/0/id").asText();
        assertThat(server.operator().delete(unused).status()).isEqualTo(200);
    }
}
