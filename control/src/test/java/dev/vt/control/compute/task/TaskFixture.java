package dev.vt.control.compute.task;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.Inventory;
import dev.vt.control.compute.placement.FakeNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;

/** An environment and one obedient node. Used by the test's thread only. */
final class TaskFixture {
    final Shop shop;
    final FakeNode node;
    private final TestServer server;

    TaskFixture(TestServer server, Inventory.Pool... pools) {
        this.server = server;
        this.shop = Shop.on(server);
        this.node = FakeNode.join(server, 1, 16_384, pools);
    }

    /** Lets the node work until the condition holds. */
    void until(String what, BooleanSupplier condition) {
        Instant deadline = Instant.now().plusSeconds(60);
        while (true) {
            long head = server.control().store().head();
            keepNodeOnline();
            node.obey();
            if (condition.getAsBoolean()) {
                return;
            }
            assertThat(Instant.now()).as("%s: %s", what, list("/tasks")).isBefore(deadline);
            try {
                server.control().store().await(head + 1, Duration.ofMillis(200));
            } catch (InterruptedException e) {
                throw new AssertionError("interrupted", e);
            }
        }
    }

    /** The fake node sends no heartbeats, so the server's failure detector doubts it now and then. */
    private void keepNodeOnline() {
        if (!shop.client()
                .get("/v1/nodes/" + node.id())
                .json()
                .path("health")
                .asText()
                .equals("online")) {
            node.become("active", "online");
        }
    }

    List<JsonNode> list(String belowEnv) {
        return shop.client()
                .get(shop.env() + belowEnv)
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    JsonNode task(String id) {
        return shop.client().get(shop.org() + "/tasks/" + id).json();
    }

    JsonNode deploy(String id) {
        return shop.client().get(shop.org() + "/deploys/" + id).json();
    }

    JsonNode untilTask(String id, String status) {
        until("task " + status, () -> task(id).path("status").asText().equals(status));
        return task(id);
    }

    JsonNode untilDeploy(String id, String status) {
        until("deploy " + status, () -> deploy(id).path("status").asText().equals(status));
        return deploy(id);
    }

    /** Waits until the task runs and its instance is reported ready, and returns the instance. */
    String instanceOf(String taskId) {
        String instance = untilTask(taskId, "running").path("instance_id").asText();
        node.obey();
        return instance;
    }

    TestReply scale(String process, int replicas) {
        ObjectNode body = Json.object();
        body.putArray("scales").addObject().put("process_type", process).put("desired", replicas);
        return shop.client().patch(shop.env() + "/scale", body);
    }

    static ObjectNode command(String... argv) {
        return Json.object().set("command", Json.toTree(List.of(argv)));
    }

    TestReply run(ObjectNode body) {
        return shop.client().post(shop.env() + "/tasks", body);
    }
}
