package dev.vt.control.storage.move;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.proto.JobStatus;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Moves between two in-memory agents; the test plays their part of each job. */
class MoveHandlersTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final String SHA = "9c1e6f4d0b7a2c58e3f1d6b9a4870c25f3e8d1b6a7c09542e6f81b3d7a5c0e94";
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
            backup_enabled = false
            """;

    private Shop shop;
    private TestNode from;
    private TestNode to;

    @BeforeEach
    void deploy() {
        shop = Shop.on(server);
        from = active("one");
        ObjectNode document = Json.object();
        document.putObject("document").putObject("backup").putArray("stores").add("main=dir:/srv/vt-backups");
        assertThat(server.operator()
                        .ifMatch(0)
                        .put("/v1/cluster/config", document)
                        .status())
                .isEqualTo(200);
        shop.deployed("one", MANIFEST);
        await("running", () -> from.running().size() == 1);
        to = active("two");
    }

    private TestNode active(String name) {
        TestNode node = TestNode.on(server, name);
        await(
                "active",
                () -> server.operator()
                        .get("/v1/nodes/" + node.id())
                        .json()
                        .path("state")
                        .asText()
                        .equals("active"));
        return node;
    }

    @AfterEach
    void leave() {
        from.close();
        to.close();
    }

    private JsonNode get(String path) {
        return shop.client().get(shop.org() + path).json();
    }

    private JsonNode volume() {
        return get("/volumes?name=shop-prod-data").at("/items/0");
    }

    private JsonNode process() {
        return shop.client().get(shop.env() + "/processes").json().at("/items/0");
    }

    private String blank(String name) {
        ObjectNode body =
                Json.object().put("name", name).put("size_bytes", 2L << 30).put("backup_enabled", false);
        admit(to, "disable");
        String id = shop.client().post(shop.org() + "/volumes", body).id();
        admit(to, "activate");
        await("made", () -> get("/volumes/" + id).path("status").asText().equals("available"));
        return id;
    }

    private TestReply attach(String volumeId) {
        ObjectNode body = Json.object()
                .put("volume_id", volumeId)
                .put("process_type", "db")
                .put("mount_path", "/more");
        return shop.client().post(shop.env() + "/attachments", body);
    }

    private void admit(TestNode node, String verb) {
        assertThat(server.operator()
                        .post("/v1/nodes/" + node.id() + "/" + verb, Json.object())
                        .status())
                .isEqualTo(200);
    }

    private void allowOneVolume() {
        ObjectNode body = Json.object();
        body.putObject("limits").put("max_volumes", 1);
        assertThat(server.operator()
                        .ifMatch(0)
                        .put(shop.org() + "/quotas", body)
                        .status())
                .isEqualTo(200);
    }

    private TestReply move(String volumeId) {
        return shop.client()
                .post(
                        shop.org() + "/volumes/" + volumeId + "/move",
                        Json.object().put("target_node_id", to.id()));
    }

    private String step(String move) {
        JsonNode now = get("/moves/" + move);
        return now.path("status").asText().equals("running")
                ? now.path("step").asText()
                : now.path("status").asText() + " " + now.path("reason_code").asText();
    }

    /** Plays the next job of a kind that the node has. */
    private void finish(TestNode node, VolumeJob.Kind kind, String status) {
        await(kind.name(), () -> job(node, kind) != null);
        VolumeJob job = Objects.requireNonNull(job(node, kind));
        boolean snapshot = kind == VolumeJob.Kind.SNAPSHOT;
        node.reportJob(JobStatus.newBuilder()
                .setJobId(job.jobId())
                .setStatus(status)
                .setReasonCode(status.equals("failed") ? "store_unreachable" : "")
                .setConsistency(snapshot ? "crash" : "")
                .setSizeBytes(2L << 30)
                .setPlaintextSha256(snapshot ? "" : SHA));
        await("ended", () -> !Objects.equals(job(node, kind), job));
    }

    private static @Nullable VolumeJob job(TestNode node, VolumeJob.Kind kind) {
        return Objects.requireNonNull(node.plan()).jobs().stream()
                .filter(each -> each.kind() == kind)
                .findFirst()
                .orElse(null);
    }

    private void backUp(TestNode node) {
        finish(node, VolumeJob.Kind.SNAPSHOT, "succeeded");
        finish(node, VolumeJob.Kind.BACKUP, "succeeded");
    }

    @Test
    void aVolumeAndItsProcessGoToAnotherNode() {
        String old = volume().path("id").asText();
        TestReply started = move(old);
        assertThat(started.status()).as(started.toString()).isEqualTo(202);
        assertThat(move(old).code()).as("once at a time").isIn("invalid_state", "snapshot_in_progress");
        assertThat(from.running()).as("it runs during the first backup").hasSize(1);
        backUp(from);
        await("stopped", () -> from.running().isEmpty());
        await("a reason code", () -> process().path("reason_code").asText().equals("volume_moving"));
        assertThat(process().path("wanted").asInt()).isEqualTo(1);
        assertThat(move(old).code()).as("once at a time").isIn("invalid_state", "snapshot_in_progress");
        backUp(from);
        await("restoring", () -> step(started.id()).equals("restoring"));
        assertThat(from.running()).isEmpty();
        finish(to, VolumeJob.Kind.RESTORE, "succeeded");

        await("running there", () -> to.running().size() == 1);
        await("succeeded", () -> step(started.id()).startsWith("succeeded"));
        JsonNode now = volume();
        assertThat(now.path("id").asText())
                .isEqualTo(get("/moves/" + started.id()).path("new_volume_id").asText());
        assertThat(now.path("home_node_id").asText()).isEqualTo(to.id());
        assertThat(now.at("/attachment/mount_path").asText()).isEqualTo("/var/lib/shop");
        assertThat(get("/volumes/" + old).path("status").asText())
                .as("held, as all deleted ones")
                .isEqualTo("deleting");
        assertThat(Objects.requireNonNull(from.plan()).volumes().getFirst().desired())
                .isNotEqualTo(PlannedVolume.Desired.DELETED);
        assertThat(move(now.path("id").asText()).receiptStatus())
                .as("it is there")
                .isEqualTo("unchanged");
        assertThat(shop.deployed("two", MANIFEST)).isNotEmpty();
        assertThat(get("/volumes").path("items")).as("the manifest knows it").hasSize(1);
    }

    @Test
    void aFailedMoveLeavesTheOldVolumeInUse() {
        String old = volume().path("id").asText();
        String move = move(old).id();
        backUp(from);
        backUp(from);
        finish(to, VolumeJob.Kind.RESTORE, "failed");
        await("failed", () -> step(move).equals("failed store_unreachable"));
        await("running again", () -> from.running().size() == 1);
        assertThat(volume().path("id").asText()).isEqualTo(old);
        assertThat(get("/volumes").path("items")).hasSize(1);
        assertThat(move(old).status()).as("once more").isEqualTo(202);
    }

    @Test
    void aMoveCanBeCancelledBeforeTheSwitch() {
        String old = volume().path("id").asText();
        String move = move(old).id();
        backUp(from);
        backUp(from);
        await("restores", () -> job(to, VolumeJob.Kind.RESTORE) != null);
        String cancel = shop.org() + "/moves/" + move + "/cancel";
        assertThat(shop.client().post(cancel, Json.object()).receiptStatus()).isEqualTo("applied");
        assertThat(step(move)).isEqualTo("cancelled cancelled");
        await("running again", () -> from.running().size() == 1);
        await("no restore", () -> job(to, VolumeJob.Kind.RESTORE) == null);
        assertThat(get("/volumes").path("items")).hasSize(1);
        assertThat(shop.client().post(cancel, Json.object()).receiptStatus()).isEqualTo("unchanged");
    }

    /** Emptying such a node is the main purpose of moves. */
    @Test
    void aVolumeLeavesANodeThatDrains() {
        admit(from, "drain");
        TestReply started = move(volume().path("id").asText());
        assertThat(started.status()).as(started.toString()).isEqualTo(202);
        backUp(from);
        backUp(from);
        finish(to, VolumeJob.Kind.RESTORE, "succeeded");
        await("succeeded", () -> step(started.id()).startsWith("succeeded"));
    }

    @Test
    void withoutQuotaForTheCopyNothingIsStopped() {
        allowOneVolume();
        assertThat(move(volume().path("id").asText()).code()).isEqualTo("quota_exceeded");
    }

    @Test
    void aStepThatIsRefusedGivesTheProcessBack() {
        String move = move(volume().path("id").asText()).id();
        allowOneVolume();
        backUp(from);
        backUp(from);
        await("failed", () -> step(move).equals("failed quota_exceeded"));
        await("running again", () -> from.running().size() == 1);
    }

    @Test
    void aTargetThatDiesGivesTheProcessBack() {
        String move = move(volume().path("id").asText()).id();
        backUp(from);
        backUp(from);
        await("restores", () -> job(to, VolumeJob.Kind.RESTORE) != null);
        to.close();
        server.nodeIsLost(to.id());
        await("failed", () -> step(move).equals("failed node_offline"));
        await("running again", () -> from.running().size() == 1);
    }

    /** What a process wrote to it would not be in the copy. */
    @Test
    void aMovingVolumeCannotBeAttached() {
        String id = blank("spare");
        String move = move(id).id();
        assertThat(attach(id).code()).isEqualTo("volume_in_use");
        backUp(from);
        finish(to, VolumeJob.Kind.RESTORE, "succeeded");
        await("succeeded", () -> step(move).startsWith("succeeded"));
        assertThat(get("/volumes?name=spare").at("/items/0/home_node_id").asText())
                .isEqualTo(to.id());
    }

    @Test
    void aCopyThatAUserAttachedIsNotFreed() {
        String attachment = volume().at("/attachment/id").asText();
        assertThat(shop.client()
                        .delete(shop.org() + "/attachments/" + attachment + "?drain=true")
                        .status())
                .isLessThan(300);
        String move = move(blank("spare")).id();
        backUp(from);
        await("restoring", () -> step(move).equals("restoring"));
        String copy = get("/moves/" + move).path("new_volume_id").asText();
        assertThat(attach(copy).status()).isLessThan(300);
        assertThat(shop.client()
                        .post(shop.org() + "/moves/" + move + "/cancel", Json.object())
                        .status())
                .isEqualTo(200);
        assertThat(get("/volumes/" + copy).path("attachment").isObject()).isTrue();
    }

    @Test
    void allVolumesOfAProcessAreAdoptedOneAfterTheOther() {
        List<String> ids = List.of(volume().path("id").asText(), blank("second"));
        assertThat(attach(ids.getLast()).status()).isLessThan(300);
        from.close();
        server.nodeIsLost(from.id());
        server.operator().delete("/v1/nodes/" + from.id() + "?force=true");
        for (String id : ids) {
            TestReply adopted = shop.client()
                    .post(
                            shop.org() + "/volumes/" + id + "/adopt",
                            Json.object().put("node_id", to.id()));
            assertThat(adopted.status()).as(adopted.toString()).isEqualTo(200);
            to.reportVolume(id, "available", "");
        }
        await("running there", () -> to.running().size() == 1);
    }

    /** Recovery from a node failure with intact disks: the disk is moved to another node. */
    @Test
    void aLostNodesDiskIsAdopted() {
        String id = volume().path("id").asText();
        ObjectNode there = Json.object().put("node_id", to.id());
        String adopt = shop.org() + "/volumes/" + id + "/adopt";
        assertThat(shop.client().post(adopt, there).code())
                .as("two nodes with one volume are two writers")
                .isEqualTo("invalid_state");
        from.close();
        server.nodeIsLost(from.id());
        assertThat(server.operator()
                        .delete("/v1/nodes/" + from.id() + "?force=true")
                        .receiptStatus())
                .isEqualTo("applied");
        assertThat(volume().path("status").asText()).isEqualTo("error");
        TestReply adopted = shop.client().post(adopt, there);
        assertThat(adopted.status()).as(adopted.toString()).isEqualTo(200);
        await("planned", () -> !Objects.requireNonNull(to.plan()).volumes().isEmpty());
        assertThat(Objects.requireNonNull(to.plan()).volumes().getFirst().desired())
                .as("looked for, never made")
                .isEqualTo(PlannedVolume.Desired.PRESENT);
        assertThat(to.running()).as("the new node has not reported the volume").isEmpty();
        to.reportVolume(id, "available", "");
        await("running there", () -> to.running().size() == 1);
        assertThat(volume().path("home_node_id").asText()).isEqualTo(to.id());
    }

    private JsonNode restoreItems() {
        return server.operator()
                .get("/v1/nodes/" + from.id() + "/restore")
                .json()
                .path("items");
    }

    private TestReply restoreNode() {
        return server.operator().send("POST", "/v1/nodes/" + from.id() + "/restore", null);
    }

    @Test
    void theVolumesOfALostNodeReturnInPlaceAndAFailedRestoreCanBeRepeated() {
        String data = volume().path("id").asText();
        String more = blank("more");
        blank("unsaved");
        assertThat(attach(more).status()).isEqualTo(201);
        for (String id : List.of(data, more)) {
            assertThat(shop.client()
                            .post(shop.org() + "/volumes/" + id + "/backups", Json.object())
                            .status())
                    .isEqualTo(202);
            backUp(from);
        }
        assertThat(restoreNode().code()).as("the node still runs").isEqualTo("invalid_state");
        from.close();
        server.nodeIsLost(from.id());

        await("accepted", () -> restoreNode().status() == 200);
        await(
                "started",
                () -> restoreItems().findValuesAsText("status").equals(List.of("restoring", "restoring", "no_backup")));
        finish(to, VolumeJob.Kind.RESTORE, "failed");
        finish(to, VolumeJob.Kind.RESTORE, "succeeded");

        assertThat(restoreItems().findValuesAsText("status")).containsExactly("failed", "restored", "no_backup");
        assertThat(restoreItems().at("/0/detail").asText()).contains("store_unreachable");
        assertThat(to.running()).as("one of its volumes has no data").isEmpty();
        assertThat(restoreNode().status()).isEqualTo(200);
        finish(to, VolumeJob.Kind.RESTORE, "succeeded");

        await("running there", () -> to.running().size() == 1);
        await(
                "restored",
                () -> restoreItems().findValuesAsText("status").equals(List.of("restored", "restored", "no_backup")));
        assertThat(restoreItems().findValues("data_time")).hasSize(2);
        assertThat(volume().path("id").asText()).isEqualTo(data);
        assertThat(volume().path("home_node_id").asText()).isEqualTo(to.id());
        assertThat(get("/restores").path("items"))
                .as("what was restored is not restored again")
                .hasSize(3);
        assertThat(server.operator().get("/v1/cluster/deleted-nodes").json().findValuesAsText("name"))
                .containsExactly("one");
    }
}
