package dev.vt.control.compute.vm.api;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.TransferPiece;
import dev.vt.control.compute.vm.state.VmSamples;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestStream;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** VMs through the HTTP API and an in-memory agent. */
class VmHandlersTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final String IMAGE = "registry.test/db:17";
    private static final long GIB = 1L << 30;

    private TestNode node;

    @BeforeEach
    void join() {
        server.images().put(IMAGE, "db");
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

    private TestReply create(String name, long memoryGib, boolean start) {
        ObjectNode body = Json.object().put("name", name).put("image", IMAGE).put("start", start);
        body.putObject("resources").put("memory_bytes", memoryGib * GIB);
        return server.operator().post("/v1/vms", body);
    }

    private TestReply ask(String id, String what) {
        return server.operator().send("POST", "/v1/vms/" + id + "/" + what, null);
    }

    private JsonNode vm(String id) {
        return server.operator().get("/v1/vms/" + id).json();
    }

    private JsonNode awaitStatus(String id, String status) {
        await("vm " + status, () -> vm(id).path("status").asText().equals(status));
        return vm(id);
    }

    private PlannedVm planned(String id) {
        NodePlan plan = Objects.requireNonNull(node.plan());
        return plan.vms().stream()
                .filter(vm -> vm.vmId().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** ADR 146: a disk image is placed on a node that supports firmware boot. */
    @Test
    void aDiskImageIsBootedByFirmware() {
        ObjectNode body = Json.object().put("name", "own").put("image", IMAGE).put("start", true);
        body.putArray("ssh_keys").add(VmSamples.SSH_KEY);
        assertThat(server.operator().post("/v1/vms", body).code())
                .as("no init of ours reads keys")
                .isEqualTo("invalid_argument");
        body.put("firmware", "floppy");
        assertThat(server.operator().post("/v1/vms", body).code()).isEqualTo("invalid_argument");
        body.put("firmware", "uefi").put("driver", "sim");
        body.putArray("ssh_keys").add("-----BEGIN OPENSSH PRIVATE KEY-----");
        assertThat(server.operator().post("/v1/vms", body).code()).isEqualTo("invalid_argument");
        body.putArray("ssh_keys").add(VmSamples.SSH_KEY);
        TestReply made = server.operator().post("/v1/vms", body);
        assertThat(made.status()).as(made.toString()).isEqualTo(201);
        assertThat(vm(made.id()).path("image").path("firmware").asText()).isEqualTo("uefi");
        awaitStatus(made.id(), "running");
        assertThat(Objects.requireNonNull(planned(made.id()).spec()).boot())
                .isEqualTo(new WorkloadSpec.Boot(
                        "sim", null, "snapshot", "uefi", List.of(VmSamples.SSH_KEY), false, null));
    }

    @Test
    void nestedVirtualizationIsOffUnlessAskedForAndNeedsANodeThatSupportsIt() {
        String id = create("ci", 1, true).id();
        assertThat(awaitStatus(id, "running").path("nested_virtualization").asBoolean(true))
                .isFalse();
        ObjectNode enable = Json.object().put("nested_virtualization", true);
        assertThat(server.operator().patch("/v1/vms/" + id, enable).code()).isEqualTo("vm_must_stop");

        ask(id, "stop");
        awaitStatus(id, "stopped");
        assertThat(server.operator()
                        .patch("/v1/vms/" + id, enable)
                        .resource()
                        .path("nested_virtualization")
                        .asBoolean())
                .isTrue();
        await("planned", () -> Json.toTree(planned(id)).at("/spec/boot/nested").asBoolean());
        ask(id, "start");
        await("waits", () -> vm(id).path("reason_code").asText().equals("missing:nested_virtualization"));
        assertThat(vm(id).toString()).contains("nested=1 on ").doesNotContain("nested=1 on node_");

        ObjectNode body = enable.put("name", "other").put("image", IMAGE).put("driver", "firecracker");
        assertThat(server.operator().post("/v1/vms", body).code()).isEqualTo("invalid_argument");
        assertThat(vm(server.operator()
                                .post("/v1/vms", body.put("driver", "sim"))
                                .id())
                        .path("nested_virtualization")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void livesFromItsFirstStartToTheFreeingOfItsDisk() {
        TestReply made = create("db", 1, false);
        assertThat(made.status()).as(made.toString()).isEqualTo(201);
        String id = made.id();
        assertThat(vm(id).path("status").asText()).isEqualTo("stopped");
        assertThat(vm(id).path("node_id").isNull()).isTrue();

        assertThat(ask(id, "start").status()).isEqualTo(202);
        JsonNode first = awaitStatus(id, "running");
        assertThat(first.path("node_id").asText()).isEqualTo(node.id());
        assertThat(first.path("run_epoch").asInt()).isEqualTo(1);
        await("a missing disk is reported from here on", () -> planned(id).diskMade());
        assertThat(Objects.requireNonNull(planned(id).spec()).network().search())
                .containsExactly("vm.vt.internal");

        ask(id, "pause");
        awaitStatus(id, "paused");
        assertThat(ask(id, "start").code()).isEqualTo("vm_state");
        ask(id, "resume");
        awaitStatus(id, "running");
        ask(id, "reboot");
        await("rebooted", () -> vm(id).path("run_epoch").asInt() == 2);
        awaitStatus(id, "running");

        ask(id, "stop");
        JsonNode stopped = awaitStatus(id, "stopped");
        assertThat(stopped.path("overlay_ipv6")).isEqualTo(first.path("overlay_ipv6"));
        ask(id, "start");
        assertThat(awaitStatus(id, "running").path("run_epoch").asInt()).isEqualTo(3);

        TestReply refused = server.operator().delete("/v1/vms/" + id);
        assertThat(refused.code()).isEqualTo("vm_state");
        assertThat(refused.json().at("/details/allowed").toString())
                .isEqualTo("[\"stop\",\"reboot\",\"pause\",\"snapshot\",\"clone\",\"migrate\"]");
        assertThat(server.operator().delete("/v1/vms/" + id + "?force=true").status())
                .isEqualTo(200);
        await("gone", () -> server.operator().get("/v1/vms/" + id).status() == 410);
        await("not planned", () -> Objects.requireNonNull(node.plan()).vms().isEmpty());
        assertThat(create("db", 1, false).status()).as("its name is free").isEqualTo(201);
    }

    @Test
    void aVmOnASilentNodeIsNotShownAsRunning() {
        String id = create("db", 1, true).id();
        awaitStatus(id, "running");

        node.close();
        server.advance(Duration.ofMinutes(2));

        assertThat(awaitStatus(id, "unknown").path("reason_code").asText()).isIn("node_suspect", "node_offline");
        assertThat(server.operator().get("/v1/vms?status=running").json().path("items"))
                .isEmpty();
        assertThat(server.operator().get("/v1/vms?status=unknown").json().path("items"))
                .hasSize(1);
        assertThat(server.operator()
                        .get("/v1/cluster")
                        .json()
                        .path("conditions")
                        .findValuesAsText("resource_id"))
                .containsExactly(node.id(), id);
        assertThat(server.operator()
                        .get("/v1/nodes/" + node.id() + "/impact")
                        .json()
                        .at("/vms/0/status")
                        .asText())
                .isEqualTo("unknown");
    }

    /** The node has 8 GiB, so two VMs of 5 GiB never run concurrently, in either order. */
    @Test
    void memoryIsNeverPromisedTwice() {
        String first = create("first", 5, true).id();
        awaitStatus(first, "running");
        String second = create("second", 5, true).id();
        await("a reason code", () -> !vm(second).path("reason_code").isNull());
        assertThat(vm(second).path("status").asText()).isEqualTo("scheduling");
        ask(first, "stop");
        awaitStatus(first, "stopped");
        awaitStatus(second, "running");
        ask(first, "start");
        await("a reason code", () -> !vm(first).path("reason_code").isNull());
        assertThat(vm(first).path("status").asText()).isEqualTo("scheduling");

        JsonNode waiting = vm(first);
        awaitStatus(create("small", 1, true).id(), "running");
        await("a new detail", () -> !vm(first).path("detail").equals(waiting.path("detail")));
        assertThat(vm(first).path("reason_code")).isEqualTo(waiting.path("reason_code"));
        assertThat(vm(first).path("resource_version").asInt())
                .isEqualTo(waiting.path("resource_version").asInt() + 1);

        ask(first, "stop");
        assertThat(vm(first).path("status").asText()).isEqualTo("stopped");
    }

    @Test
    void updatesOnlyMutableSettings() {
        String id = create("db", 1, true).id();
        awaitStatus(id, "running");
        ObjectNode size = Json.object();
        size.putObject("resources").put("memory_bytes", 2 * GIB);
        assertThat(server.operator().patch("/v1/vms/" + id, size).code()).isEqualTo("vm_must_stop");
        ObjectNode change = Json.object().put("name", "db2").put("protected", true);
        change.putObject("labels").put("team", "shop");
        TestReply changed = server.operator().patch("/v1/vms/" + id, change);
        assertThat(changed.resource().path("name").asText()).isEqualTo("db2");
        assertThat(create("db2", 1, false).code()).isEqualTo("name_taken");
        ask(id, "stop");
        awaitStatus(id, "stopped");
        assertThat(server.operator().delete("/v1/vms/" + id).code()).isEqualTo("vm_protected");
        assertThat(server.operator()
                        .patch("/v1/vms/" + id, size)
                        .resource()
                        .at("/resources/memory_bytes")
                        .asLong())
                .isEqualTo(2 * GIB);
    }

    private String operation(TestReply started) {
        assertThat(started.status()).as(started.toString()).isIn(201, 202);
        return started.json().at("/receipt/ids/operation").asText();
    }

    private void awaitOperation(String id, String status) {
        await(
                "operation " + status,
                () -> server.operator()
                        .get("/v1/operations/" + id)
                        .json()
                        .path("status")
                        .asText()
                        .equals(status));
    }

    @Test
    void keepsSnapshotsRevertsAndClones() {
        String id = create("db", 1, true).id();
        awaitStatus(id, "running");
        node.holdsOperations(true);
        TestReply started = server.operator()
                .post("/v1/vms/" + id + "/snapshots", Json.object().put("note", "before 18"));
        String operation = operation(started);
        assertThat(vm(id).at("/operation/kind").asText()).isEqualTo("snapshot");
        TestReply refused = ask(id, "stop");
        assertThat(refused.code()).isEqualTo("vm_busy");
        assertThat(refused.json().at("/details/operation_id").asText()).isEqualTo(operation);
        node.holdsOperations(false);
        awaitOperation(operation, "succeeded");
        JsonNode snapshots =
                server.operator().get("/v1/vms/" + id + "/snapshots").json().path("items");
        assertThat(snapshots).hasSize(1);
        String snapshot = snapshots.get(0).path("id").asText();
        assertThat(snapshots.get(0).path("note").asText()).isEqualTo("before 18");
        assertThat(planned(id).snapshots()).containsExactly(snapshot);

        String revert = "/v1/vms/" + id + "/revert";
        assertThat(server.operator().post(revert, Json.object()).code()).isEqualTo("vm_must_stop");
        ask(id, "stop");
        awaitStatus(id, "stopped");
        awaitOperation(operation(server.operator().post(revert, Json.object())), "succeeded");

        TestReply cloned = server.operator()
                .post(
                        "/v1/vms/" + id + "/clone",
                        Json.object().put("name", "db2").put("start", true));
        String clone = cloned.id();
        awaitOperation(operation(cloned), "succeeded");
        JsonNode second = awaitStatus(clone, "running");
        assertThat(second.path("node_id").asText()).isEqualTo(node.id());
        assertThat(second.path("overlay_ipv6")).isNotEqualTo(vm(id).path("overlay_ipv6"));
        assertThat(second.path("source_id").asText()).isEqualTo(id);

        String item = "/v1/vms/" + id + "/snapshots/" + snapshot;
        assertThat(server.operator().delete(item).status()).isEqualTo(200);
        assertThat(server.operator().get(item).status()).isEqualTo(410);
        await("freed", () -> planned(id).snapshots().isEmpty());
    }

    /** The target of the operation is deleted, and its name is free. */
    @Test
    void aCopyThatFailsLeavesNothing() {
        String id = create("db", 1, true).id();
        awaitStatus(id, "running");
        ask(id, "stop");
        awaitStatus(id, "stopped");
        node.holdsOperations(true);
        TestReply cloned =
                server.operator().post("/v1/vms/" + id + "/clone", Json.object().put("name", "db2"));
        assertThat(vm(cloned.id()).path("status").asText()).isEqualTo("creating");
        assertThat(server.operator()
                        .send("POST", "/v1/operations/" + operation(cloned) + "/cancel", null)
                        .resource()
                        .path("reason_code")
                        .asText())
                .isEqualTo("cancelled");
        await("gone", () -> server.operator().get("/v1/vms/" + cloned.id()).status() == 410);
        assertThat(vm(id).path("operation").isNull()).isTrue();
        assertThat(create("db2", 1, false).status()).isEqualTo(201);
    }

    private void awaitActive(TestNode joined) {
        await(
                "active",
                () -> server.operator()
                        .get("/v1/nodes/" + joined.id())
                        .json()
                        .path("state")
                        .asText()
                        .equals("active"));
    }

    private static TransferPiece piece(String text) {
        return TransferPiece.newBuilder().setData(ByteString.copyFromUtf8(text)).build();
    }

    /** The VM retains its disk and address, and the source node frees its copy. */
    @Test
    void movesToAnotherNode() {
        String id = create("db", 1, true).id();
        JsonNode first = awaitStatus(id, "running");
        try (TestNode other = TestNode.on(server, "other-" + NAMES.incrementAndGet())) {
            awaitActive(other);
            awaitOperation(
                    operation(server.operator().post("/v1/vms/" + id + "/snapshots", Json.object())), "succeeded");
            String path = "/v1/vms/" + id + "/migrate";
            ObjectNode there = Json.object().put("node_id", other.id());
            ask(id, "stop");
            awaitStatus(id, "stopped");
            node.holdsOperations(true);
            other.holdsOperations(true);
            String failing = operation(server.operator().post(path, there));
            await(
                    "the target expects the VM",
                    () -> other.plan() instanceof NodePlan plan && !plan.vms().isEmpty());
            other.reportJob(JobStatus.newBuilder()
                    .setJobId(failing)
                    .setStatus("failed")
                    .setReasonCode("pool_low_space")
                    .setDetail("the pool is full"));
            awaitOperation(failing, "failed");
            assertThat(vm(id).at("/failed_operation/detail").asText()).isEqualTo("the pool is full");
            await(
                    "the target has cleaned up",
                    () -> Objects.requireNonNull(other.plan()).vms().isEmpty());

            String operation = operation(server.operator().post(path, there));

            assertThat(vm(id).path("failed_operation").isNull()).isTrue();
            await(
                    "the target expects the snapshot",
                    () -> Objects.requireNonNull(other.plan()).vms().stream()
                            .anyMatch(planned -> planned.snapshots().size() == 1));

            // Only the source and target nodes may open the transfer.
            TestStream<TransferPiece, TransferPiece> sends = node.dialTransfer(operation);
            TestStream<TransferPiece, TransferPiece> receives = other.dialTransfer(operation);
            sends.send(piece("a disk"));
            assertThat(receives.next().getData().toStringUtf8()).isEqualTo("a disk");
            receives.send(piece("kept"));
            assertThat(sends.next().getData().toStringUtf8()).isEqualTo("kept");
            sends.finish();
            receives.finish();

            node.holdsOperations(false);
            other.holdsOperations(false);
            awaitOperation(operation, "succeeded");
            assertThat(vm(id).path("node_id").asText()).isEqualTo(other.id());
            await("freed", () -> Objects.requireNonNull(node.plan()).vms().isEmpty());
            ask(id, "start");
            JsonNode moved = awaitStatus(id, "running");
            assertThat(moved.path("node_id").asText()).isEqualTo(other.id());
            assertThat(moved.path("overlay_ipv6")).isEqualTo(first.path("overlay_ipv6"));
        }
    }

    @Test
    void makesVmsOfATemplate() {
        String id = create("db", 1, true).id();
        awaitStatus(id, "running");
        TestReply made = server.operator()
                .post("/v1/templates", Json.object().put("name", "golden").put("vm_id", id));
        String template = made.id();
        assertThat(template).startsWith("tpl_");
        awaitOperation(operation(made), "succeeded");
        assertThat(server.operator()
                        .get("/v1/templates/" + template)
                        .json()
                        .path("status")
                        .asText())
                .isEqualTo("available");
        assertThat(server.operator().get("/v1/vms/" + template).status()).isEqualTo(404);
        assertThat(server.operator().get("/v1/vms").json().path("items")).hasSize(1);

        node.holdsOperations(true);
        ObjectNode body =
                Json.object().put("name", "web").put("template_id", template).put("start", true);
        body.putObject("resources").put("memory_bytes", GIB / 2);
        TestReply first = server.operator().post("/v1/vms", body);
        TestReply second = server.operator().post("/v1/vms", body.deepCopy().put("name", "web2"));
        assertThat(second.status()).as("concurrent copies are allowed").isEqualTo(201);
        assertThat(server.operator().delete("/v1/templates/" + template).code()).isEqualTo("in_use");
        node.holdsOperations(false);
        assertThat(awaitStatus(first.id(), "running")
                        .at("/resources/memory_bytes")
                        .asLong())
                .isEqualTo(GIB / 2);
        awaitStatus(second.id(), "running");
        assertThat(server.operator().delete("/v1/templates/" + template).status())
                .isEqualTo(200);
        await("gone", () -> server.operator().get("/v1/templates/" + template).status() == 410);
    }

    @Test
    void runsACommandInAVm() {
        String id = create("db", 1, false).id();
        ObjectNode body = Json.object();
        body.putArray("command").add("uptime");
        String path = "/v1/vms/" + id + "/console";
        assertThat(server.operator().post(path, body).code()).isEqualTo("instance_not_running");
        ask(id, "start");
        awaitStatus(id, "running");
        TestReply grant = server.operator().post(path, body);
        assertThat(grant.status()).as(grant.toString()).isEqualTo(201);
        assertThat(grant.json().path("secret").asText()).isNotEmpty();
        assertThat(grant.resource().path("instance_id").asText()).isEqualTo(id);
    }

    @Test
    void aNodeWithVmsIsNotDeleted() {
        String id = create("db", 1, true).id();
        awaitStatus(id, "running");
        TestReply used = server.operator().delete("/v1/nodes/" + node.id());
        assertThat(used.code()).isEqualTo("in_use");
        assertThat(used.json().at("/details/users/0").asText()).isEqualTo(id);
    }
}
