package dev.vt.control.storage.vmbackup;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.VmBackupJob;
import dev.vt.api.proto.JobCredentialsRequest;
import dev.vt.api.proto.JobStatus;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Backups and restores of VMs through the HTTP API and in-memory agents. */
class VmBackupFeatureTest {
    private static final String IMAGE = "registry.test/db:17";
    private static final String BACKUPS = "/v1/vm-backups";

    @RegisterExtension
    final TestServer server = new TestServer();

    @Test
    void aVmIsBackedUpRestoredOnAnotherNodeAndOutlivedByItsBackups() throws Exception {
        server.images().put(IMAGE, "db");
        try (TestNode first = join("first")) {
            String id = server.operator()
                    .post("/v1/vms", Json.object().put("name", "db").put("image", IMAGE))
                    .id();
            String vm = "/v1/vms/" + id;
            assertThat(server.operator().patch(vm, schedule(60)).code()).isEqualTo("not_supported");
            ObjectNode config = Json.object();
            config.putObject("document")
                    .putObject("backup")
                    .put("vm_max_pause_seconds", 7)
                    .putArray("stores")
                    .add("main=dir:/srv/vt-backups");
            ok(server.operator().ifMatch(0).put("/v1/cluster/config", config));
            assertThat(server.operator().patch(vm, schedule(59)).code()).isEqualTo("invalid_argument");
            assertThat(post(vm + "/backups").code()).isEqualTo("vm_state");
            String disk = ok(server.operator()
                            .post("/v1/disks", Json.object().put("name", "data").put("size_bytes", 1L << 30)))
                    .id();
            ok(server.operator()
                    .post("/v1/disks/" + disk + "/attach", Json.object().put("vm_id", id)));
            ok(post(vm + "/start"));
            String address = awaitVm(vm, "running").path("overlay_ipv6").asText();

            ok(server.operator().patch(vm, schedule(3600)));
            VmBackupJob job = Objects.requireNonNull(
                    planned(first, id, plan -> plan.backup() != null).backup());
            assertThat(job.maxPauseSeconds()).isEqualTo(7);
            String good = job.backupId();
            ByteString key = key(first, good);
            finish(first, good, "");
            await(
                    "latest",
                    () -> get(vm).at("/backup/latest/backup_id").asText().equals(good));
            assertThat(get(BACKUPS + "/" + good).path("pause_ms").asLong()).isEqualTo(420);
            String failed = ok(post(vm + "/backups")).id();
            finish(first, failed, "store_full");
            await(
                    "failure shown",
                    () -> get(vm).at("/backup/last_failure/reason_code")
                            .asText()
                            .equals("store_full"));
            assertThat(restore(failed, Json.object()).code()).isEqualTo("backup_not_usable");
            assertThat(restore(good, Json.object()).code()).isEqualTo("vm_must_stop");

            // A running backup delays neither a stop nor a restore, and its late result does not count.
            String stale = ok(post(vm + "/backups")).id();
            ok(post(vm + "/stop"));
            awaitVm(vm, "stopped");
            try (TestNode second = join("second")) {
                second.holdsOperations(true);
                ok(restore(good, Json.object().put("node_id", second.id()).put("start", true)));
                PlannedVm restoring = planned(second, id, plan -> plan.operation() != null);
                String operation = Objects.requireNonNull(restoring.operation()).operationId();
                finish(first, stale, "");
                await(
                        "stale",
                        () -> get(BACKUPS + "/" + stale)
                                .path("reason_code")
                                .asText()
                                .equals("stale_run"));
                assertThat(restoring.desiredState()).isEqualTo(PlannedVm.DesiredState.STOPPED);
                assertThat(restoredDisks(restoring)).isEqualTo(Map.of(disk, disk));
                assertThat(planned(first, id, plan -> plan.spec() == null).desiredState())
                        .as("the old disks are retained")
                        .isEqualTo(PlannedVm.DesiredState.STOPPED);
                assertThat(key(second, operation)).isEqualTo(key);
                assertThatThrownBy(() -> key(first, operation))
                        .as("only the job's node gets the key")
                        .isNotNull();
                assertThat(server.operator().delete(BACKUPS + "/" + good).code())
                        .isEqualTo("in_use");

                second.holdsOperations(false);
                JsonNode restored = awaitVm(vm, "running");
                assertThat(restored.path("node_id").asText()).isEqualTo(second.id());
                assertThat(restored.path("overlay_ipv6").asText()).isEqualTo(address);
                assertThat(restored.at("/restored_from/backup_id").asText()).isEqualTo(good);
                assertThat(get("/v1/disks/" + disk).path("node_id").asText()).isEqualTo(second.id());
                await("the old node freed its copy", () -> find(first, id).isEmpty());

                ok(server.operator().delete(vm + "?force=true"));
                assertThat(restore(good, Json.object()).code()).isEqualTo("vm_state");
                first.holdsOperations(true);
                String copy = ok(restore(good, Json.object().put("name", "db").put("node_id", first.id())))
                        .json()
                        .at("/receipt/ids/vm")
                        .asText();
                PlannedVm created = planned(first, copy, plan -> plan.operation() != null);
                assertThat(restoredDisks(created))
                        .isEqualTo(Map.of(created.dataDisks().getFirst().diskId(), disk))
                        .doesNotContainKey(disk);
                first.holdsOperations(false);
                await(
                        "restored",
                        () -> get("/v1/vms/" + copy).path("restored_from").isObject());

                config.withObjectProperty("document").putObject("retention").put("deleted_backups_days", 0);
                ok(server.operator().ifMatch(1).put("/v1/cluster/config", config));
                await(
                        "expired",
                        () -> get(BACKUPS + "?vm_id=" + id).path("items").isEmpty());
            }
        }
    }

    @Test
    void aDrillRestoresToATemporaryVmAndDeletesIt() {
        server.images().put(IMAGE, "db");
        ObjectNode config = Json.object();
        config.putObject("document").putObject("backup").putArray("stores").add("main=dir:/srv/vt-backups");
        ok(server.operator().ifMatch(0).put("/v1/cluster/config", config));
        try (TestNode node = join("first")) {
            String id = server.operator()
                    .post("/v1/vms", Json.object().put("name", "db").put("image", IMAGE))
                    .id();
            String vm = "/v1/vms/" + id;
            String disk = ok(server.operator()
                            .post("/v1/disks", Json.object().put("name", "data").put("size_bytes", 1L << 30)))
                    .id();
            ok(server.operator()
                    .post("/v1/disks/" + disk + "/attach", Json.object().put("vm_id", id)));
            ok(post(vm + "/start"));
            awaitVm(vm, "running");

            String policy = vm + "/backup-policy";
            assertThat(server.operator()
                            .patch(policy, Json.object().put("keep_last", 3))
                            .code())
                    .isEqualTo("invalid_argument");
            ok(server.operator()
                    .patch(
                            policy,
                            Json.object()
                                    .put("every_seconds", 30 * 86_400)
                                    .put("keep_last", 3)
                                    .put("drill_every_days", 7)));
            assertThat(get(vm).at("/backup/keep_last").asInt()).isEqualTo(3);
            String backup = Objects.requireNonNull(
                            planned(node, id, plan -> plan.backup() != null).backup())
                    .backupId();
            finish(node, backup, "");
            await("backed up", () -> get(policy).has("last_backup"));

            node.holdsOperations(true);
            ok(server.operator().post("/v1/nodes/" + node.id() + "/disable", Json.object()));
            TestReply started = ok(server.operator().post(vm + "/backup-drills", Json.object()));
            String operation = started.resource().path("work_id").asText();
            await(
                    "the operation says why it waits",
                    () -> get("/v1/operations/" + operation)
                            .path("reason_code")
                            .asText()
                            .equals("no_nodes_active"));
            ok(server.operator().post("/v1/nodes/" + node.id() + "/activate", Json.object()));
            String copy = get("/v1/operations/" + operation).path("vm_id").asText();
            PlannedVm restoring = planned(node, copy, plan -> plan.operation() != null);
            assertThat(restoring.desiredState()).isEqualTo(PlannedVm.DesiredState.STOPPED);
            assertThat(restoredDisks(restoring)).containsValue(disk).doesNotContainKey(disk);
            assertThat(get("/v1/backup-status").path("items")).hasSize(1);
            finish(node, operation, "integrity_check_failed");
            await("failed", () -> get(policy).at("/problem/code").asText().equals("drill_failed"));
            assertThat(get(policy).at("/last_drill/reason_code").asText()).isEqualTo("integrity_check_failed");

            assertThat(get("/v1/problems").toString()).contains("vm_drill_failed");

            // A failed drill is repeated automatically after a day.
            node.holdsOperations(false);
            server.advance(Duration.ofHours(25));
            ok(server.operator().patch(policy, Json.object().put("drill_every_days", 8)));
            await(
                    "repeated",
                    () -> get(policy).at("/last_drill/status").asText().equals("succeeded"));
            assertThat(get(policy).has("problem")).isFalse();
            await("temporary VMs deleted", () -> get("/v1/vms").path("items").size() == 1);
            assertThat(get("/v1/disks").path("items"))
                    .extracting(each -> each.path("id").asText())
                    .containsExactly(disk);
            assertThat(find(node, id).orElseThrow().desiredState()).isEqualTo(PlannedVm.DesiredState.RUNNING);
        }
    }

    private TestNode join(String name) {
        TestNode node = TestNode.on(server, name);
        await(
                "active",
                () -> get("/v1/nodes/" + node.id()).path("state").asText().equals("active"));
        return node;
    }

    private static ObjectNode schedule(int seconds) {
        return Json.object().set("backup", Json.object().put("every_seconds", seconds));
    }

    private static TestReply ok(TestReply reply) {
        assertThat(reply.status()).as(reply.toString()).isBetween(200, 202);
        return reply;
    }

    private JsonNode get(String path) {
        return server.operator().get(path).json();
    }

    private TestReply post(String path) {
        return server.operator().send("POST", path, null);
    }

    private TestReply restore(String backup, ObjectNode body) {
        return server.operator().post(BACKUPS + "/" + backup + "/restore", body);
    }

    private JsonNode awaitVm(String path, String status) {
        await(status, () -> get(path).path("status").asText().equals(status));
        return get(path);
    }

    private static PlannedVm planned(TestNode node, String id, Predicate<PlannedVm> wanted) {
        await("planned", () -> find(node, id).filter(wanted).isPresent());
        return find(node, id).orElseThrow();
    }

    private static Map<String, String> restoredDisks(PlannedVm vm) {
        return Objects.requireNonNull(Objects.requireNonNull(vm.operation()).backup())
                .disks();
    }

    private static Optional<PlannedVm> find(TestNode node, String id) {
        return Optional.ofNullable(node.plan()).stream()
                .flatMap(plan -> plan.vms().stream())
                .filter(vm -> vm.vmId().equals(id))
                .findFirst();
    }

    private static ByteString key(TestNode node, String jobId) throws Exception {
        return node.member()
                .node()
                .jobCredentials(
                        JobCredentialsRequest.newBuilder().setJobId(jobId).build())
                .getRepositoryPassword();
    }

    private static void finish(TestNode node, String backup, String reason) {
        node.reportJob(JobStatus.newBuilder()
                .setJobId(backup)
                .setStatus(reason.isEmpty() ? "succeeded" : "failed")
                .setReasonCode(reason)
                .setPauseMs(420)
                .setPlaintextSha256("a".repeat(64)));
    }
}
