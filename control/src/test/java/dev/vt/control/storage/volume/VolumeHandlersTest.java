package dev.vt.control.storage.volume;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Volumes through the HTTP API and an in-memory agent. */
class VolumeHandlersTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final long GIB = 1L << 30;
    private static final String MANIFEST = """
            schema_version = "v1"
            [processes.db.resources]
            memory = "256Mi"
            [[processes.db.mounts]]
            volume = "data"
            path = "/var/lib/shop"
            [[volumes]]
            name = "data"
            size = "2Gi"
            """;
    private static final String WITHOUT = """
            schema_version = "v1"
            [processes.db.resources]
            memory = "256Mi"
            """;

    private Shop shop;
    private TestNode node;

    @BeforeEach
    void join() {
        shop = Shop.on(server);
        node = TestNode.on(server, "worker-" + NAMES.incrementAndGet());
        await(
                "active",
                () -> server.operator()
                        .get("/v1/nodes/" + node.id())
                        .json()
                        .path("state")
                        .asText()
                        .equals("active"));
    }

    @AfterEach
    void leave() {
        node.close();
    }

    private TestReply create(String name, long gib) {
        return shop.client()
                .post(shop.org() + "/volumes", Json.object().put("name", name).put("size_bytes", gib * GIB));
    }

    private JsonNode volume(String id) {
        return shop.client().get(shop.org() + "/volumes/" + id).json();
    }

    private void awaitStatus(String volumeId, String status) {
        await("volume " + status, () -> volume(volumeId).path("status").asText().equals(status));
    }

    private List<JsonNode> items(String path) {
        List<JsonNode> out = new ArrayList<>();
        shop.client().get(path).json().path("items").forEach(out::add);
        return out;
    }

    private void awaitDeployed(String deployId) {
        await(
                "deployed",
                () -> shop.client()
                        .get(shop.org() + "/deploys/" + deployId)
                        .json()
                        .path("status")
                        .asText()
                        .equals("succeeded"));
    }

    private NodePlan plan() {
        return Objects.requireNonNull(node.plan());
    }

    private TestReply attach(String volumeId, String path) {
        return shop.client()
                .post(
                        shop.env() + "/attachments",
                        Json.object()
                                .put("volume_id", volumeId)
                                .put("process_type", "db")
                                .put("mount_path", path));
    }

    @Test
    void aNodeWithVolumesIsDeletedByForceAndTheyAreLost() {
        String id = create("data", 1).id();
        awaitStatus(id, "available");
        TestReply used = server.operator().delete("/v1/nodes/" + node.id());
        assertThat(used.code()).isEqualTo("in_use");
        assertThat(used.json().at("/details/users/0").asText()).isEqualTo(id);

        node.close();
        server.nodeIsLost(node.id());
        assertThat(server.operator()
                        .delete("/v1/nodes/" + node.id() + "?force=true")
                        .receiptStatus())
                .isEqualTo("applied");
        assertThat(volume(id).path("status").asText()).isEqualTo("error");
        assertThat(volume(id).path("reason_code").asText()).isEqualTo("node_deleted");
        assertThat(shop.client().delete(shop.org() + "/volumes/" + id).status()).isEqualTo(200);
        assertThat(shop.client()
                        .post(shop.org() + "/volumes/" + id + "/undelete", Json.object())
                        .code())
                .as("there is nothing to hold")
                .isEqualTo("resource_deleted");
    }

    @Test
    void aVolumeIsMadeOnItsHomeNodeAndGrows() {
        TestReply created = create("data", 2);
        assertThat(created.status()).isEqualTo(201);
        String id = created.id();
        assertThat(created.json().at("/resource/home_node_id").asText()).isEqualTo(node.id());
        awaitStatus(id, "available");
        PlannedVolume planned = plan().volumes().getFirst();
        assertThat(planned.fsUuid())
                .isEqualTo(created.json().at("/resource/fs_uuid").asText());
        assertThat(planned.pool()).isEqualTo("default");

        assertThat(shop.client()
                        .post(
                                shop.org() + "/volumes/" + id + "/resize",
                                Json.object().put("size_bytes", 3 * GIB))
                        .status())
                .isEqualTo(200);
        assertThat(volume(id).path("size_bytes").asLong()).isEqualTo(3 * GIB);
        await("planned", () -> plan().volumes().getFirst().sizeBytes() == 3 * GIB);
        assertThat(plan().volumes().getFirst().desired()).isEqualTo(PlannedVolume.Desired.PRESENT);
        assertThat(shop.client()
                        .post(
                                shop.org() + "/volumes/" + id + "/resize",
                                Json.object().put("size_bytes", GIB))
                        .code())
                .isEqualTo("invalid_argument");
        assertThat(create("data", 2).code()).isEqualTo("name_taken");
    }

    @Test
    void aPoolIsNotOverfilled() {
        assertThat(create("large", 90).status()).isEqualTo(201);
        assertThat(create("more", 20).code()).isEqualTo("pool_low_space");
        assertThat(create("rest", 10).status()).isEqualTo(201);
    }

    @Test
    void aPoolWarnsBeforeItRefuses() {
        awaitPool(21, "ok");
        awaitPool(19, "filling");
        assertThat(create("last", 1).status()).isEqualTo(201);
        awaitPool(9, "low");
        JsonNode pool = server.operator().get("/v1/pools").json().at("/items/0");
        assertThat(pool.path("state").asText()).isEqualTo("low");
        assertThat(pool.path("allocated_bytes").asLong()).isEqualTo(1L << 30);
        assertThat(pool.path("free_bytes").asLong()).isEqualTo(9L << 30);
        assertThat(create("more", 1).code()).isEqualTo("pool_low_space");
    }

    /** The pool's capacity is 100 GiB. */
    private boolean isRecovered(String id) {
        return server.control().store().read(handle -> Volumes.isRecovered(handle, id));
    }

    private void awaitPool(long freeGib, String state) {
        node.observes("{\"pools\":{\"default\":{\"free_bytes\":" + (freeGib << 30) + "}}}");
        await(
                state,
                () -> server.operator().get("/metrics").toString().contains("vt_pools{state=\"" + state + "\"} 1"));
    }

    @Test
    void bytesOfADeletedVolumeAreHeldAndThenFreed() {
        String id = create("data", 2).id();
        awaitStatus(id, "available");
        assertThat(isRecovered(id)).isFalse();
        TestReply deleted = shop.client().delete(shop.org() + "/volumes/" + id);
        assertThat(deleted.status()).isEqualTo(200);
        assertThat(volume(id).path("status").asText()).isEqualTo("deleting");
        assertThat(volume(id).path("held_until").asText()).isNotEmpty();
        assertThat(items(shop.org() + "/volumes")).isEmpty();
        assertThat(plan().volumes().getFirst().desired()).isNotEqualTo(PlannedVolume.Desired.DELETED);

        assertThat(shop.client()
                        .post(shop.org() + "/volumes/" + id + "/undelete", Json.object())
                        .status())
                .isEqualTo(200);
        assertThat(volume(id).path("status").asText()).isEqualTo("available");
        assertThat(isRecovered(id)).isTrue();

        shop.client().delete(shop.org() + "/volumes/" + id);
        ObjectNode config = Json.object();
        config.putObject("document").putObject("storage").put("undelete_within_hours", 0);
        assertThat(server.operator()
                        .ifMatch(0)
                        .put("/v1/cluster/config", config)
                        .status())
                .isEqualTo(200);
        await(
                "freed",
                () -> shop.client().get(shop.org() + "/volumes/" + id).code().equals("resource_deleted"));
        assertThat(shop.client()
                        .post(shop.org() + "/volumes/" + id + "/undelete", Json.object())
                        .code())
                .isEqualTo("resource_deleted");
    }

    @Test
    void deletingWithBackupsFreesTheDataImmediately() {
        String id = create("data", 2).id();
        awaitStatus(id, "available");
        shop.client().delete(shop.org() + "/volumes/" + id + "?with_backups=true");
        await(
                "freed",
                () -> shop.client().get(shop.org() + "/volumes/" + id).code().equals("resource_deleted"));
        await("out of the plan", () -> plan().volumes().isEmpty());
    }

    @Test
    void aDeployMakesItsVolumeAndTheInstanceMountsIt() {
        String deploy = shop.deployed("one", MANIFEST);
        awaitDeployed(deploy);
        JsonNode volume = items(shop.org() + "/volumes").getFirst();
        assertThat(volume.path("name").asText()).isEqualTo("shop-prod-data");
        assertThat(volume.at("/attachment/mount_path").asText()).isEqualTo("/var/lib/shop");
        WorkloadSpec spec = Objects.requireNonNull(plan().instances().getFirst().workload());
        assertThat(spec.mounts())
                .containsExactly(new WorkloadSpec.Mount(
                        volume.path("id").asText(),
                        "/var/lib/shop",
                        false,
                        volume.path("fs_uuid").asText()));
        String first = plan().instances().getFirst().instanceId();

        assertThat(shop.client()
                        .delete(shop.org() + "/volumes/" + volume.path("id").asText())
                        .code())
                .isEqualTo("volume_in_use");
        assertThat(shop.client().patch(shop.env() + "/scale", scaled(2)).code())
                .isIn("volume_replica_limit", "scale_out_of_range");

        // A new release retains the volume, and its instance starts only after the old one has stopped.
        awaitDeployed(shop.deployed("two", MANIFEST.replace("2Gi", "3Gi")));
        assertThat(items(shop.org() + "/volumes")).singleElement().satisfies(same -> {
            assertThat(same.path("id")).isEqualTo(volume.path("id"));
            assertThat(same.path("size_bytes").asLong()).isEqualTo(3 * GIB);
        });
        await(
                "one instance",
                () -> plan().instances().size() == 1
                        && !plan().instances().getFirst().instanceId().equals(first));

        ObjectNode smaller = Json.object().put("manifest", MANIFEST).put("image_ref", "registry.test/shop:two");
        assertThat(shop.client().post(shop.env() + "/plan", smaller).code()).isEqualTo("invalid_argument");

        // Removed from the manifest it is detached, not deleted.
        awaitDeployed(shop.deployed("three", WITHOUT));
        assertThat(items(shop.env() + "/attachments")).isEmpty();
        assertThat(items(shop.org() + "/volumes")).hasSize(1);

        // Adding it back to the manifest attaches the same volume.
        awaitDeployed(shop.deployed("four", MANIFEST.replace("2Gi", "3Gi")));
        assertThat(items(shop.org() + "/volumes"))
                .singleElement()
                .satisfies(same -> assertThat(same.path("id")).isEqualTo(volume.path("id")));
    }

    private static ObjectNode scaled(int replicas) {
        ObjectNode body = Json.object();
        body.putArray("scales").addObject().put("process_type", "db").put("desired", replicas);
        return body;
    }

    @Test
    void nothingStartsBeforeTheVolumeIsThere() {
        node.disconnect();
        String deploy = shop.deployed("one", MANIFEST);
        await(
                "blocked",
                () -> shop.client()
                        .get(shop.env() + "/processes")
                        .json()
                        .at("/items/0/reason_code")
                        .asText()
                        .equals("volume_not_ready"));
        try (TestNode again = TestNode.of(node.member())) {
            awaitDeployed(deploy);
            assertThat(again.running()).hasSize(1);
        }
    }

    @Test
    void attachDetachAndReplaceByHand() {
        awaitDeployed(shop.deployed("one", WITHOUT));
        String first = create("first", 1).id();
        String second = create("second", 1).id();
        awaitStatus(first, "available");
        awaitStatus(second, "available");
        assertThat(attach(first, "/proc/x").code()).isEqualTo("invalid_argument");
        TestReply attached = attach(first, "/data");
        assertThat(attached.status()).as(attached.toString()).isEqualTo(201);
        assertThat(attach(first, "/again").code()).isEqualTo("volume_in_use");
        assertThat(attach(second, "/data/below").code()).isEqualTo("invalid_argument");
        await(
                "mounted",
                () -> plan().instances().stream()
                        .anyMatch(each -> !Objects.requireNonNull(each.workload())
                                .mounts()
                                .isEmpty()));
        await("running", () -> node.running().size() == 1);

        String attachment = shop.org() + "/attachments/" + attached.id();
        ObjectNode other = Json.object().put("volume_id", second);
        assertThat(shop.client().post(attachment + "/replace", other).code()).isEqualTo("volume_in_use");
        assertThat(shop.client().delete(attachment).code()).isEqualTo("volume_in_use");

        assertThat(shop.client().patch(shop.env() + "/scale", scaled(0)).status())
                .isIn(200, 202);
        await(
                "stopped",
                () -> shop.client().post(attachment + "/replace", other).status() < 300);
        assertThat(items(shop.env() + "/attachments"))
                .singleElement()
                .satisfies(now -> assertThat(now.path("volume_id").asText()).isEqualTo(second));
        assertThat(shop.client().patch(shop.env() + "/scale", scaled(1)).status())
                .isIn(200, 202);
        await(
                "running with the other",
                () -> plan().instances().stream()
                        .flatMap(each -> Objects.requireNonNull(each.workload()).mounts().stream())
                        .anyMatch(mount -> mount.volumeId().equals(second)));

        String now = items(shop.env() + "/attachments").getFirst().path("id").asText();
        await(
                "detached",
                () -> shop.client()
                                .delete(shop.org() + "/attachments/" + now + "?drain=true")
                                .status()
                        < 300);
        await(
                "runs without",
                () -> node.running().size() == 1
                        && plan().instances().stream()
                                .allMatch(each -> Objects.requireNonNull(each.workload())
                                        .mounts()
                                        .isEmpty()));
    }

    @Test
    void aNodeSaysThatAVolumeIsBrokenAndWhy() {
        String id = create("data", 2).id();
        awaitStatus(id, "available");
        node.reportVolume(id, "error", "io_error");
        awaitStatus(id, "error");
        assertThat(volume(id).path("reason_code").asText()).isEqualTo("io_error");
        node.reportVolume("vol_00000000000000000000000000", "available", "");
        node.reportVolume(id, "no-such-status", "");
        await("acknowledged", node::acknowledgedAll);
    }

    @Test
    void anEnvironmentWithVolumesIsNotDeleted() {
        awaitDeployed(shop.deployed("one", MANIFEST));
        assertThat(shop.client().delete(shop.env()).code()).isEqualTo("has_children");
    }

    @Test
    void theOrgsQuotaCountsVolumes() {
        String org = shop.org();
        String id = create("data", 2).id();
        JsonNode usage = shop.client().get(org + "/usage").json();
        assertThat(usage.toString()).contains("max_volumes", "max_total_volume_bytes");
        awaitStatus(id, "available");
    }
}
