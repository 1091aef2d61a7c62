package dev.vt.control.compute.ha;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodePlan;
import dev.vt.api.proto.JobStatus;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Failovers through the HTTP API and the machine API, with scripted nodes. */
class HaFailoverTest {
    private static final String IMAGE = "registry.test/db:17";

    @RegisterExtension
    final TestServer server = new TestServer();

    private final List<LeaseHolder> alive = new ArrayList<>();
    private String vmId = "";

    @AfterEach
    void leave() {
        alive.forEach(holder -> holder.node.close());
    }

    @Test
    void aVmRestartsOnceTheHookHasPoweredOffItsNode() throws IOException {
        server.images().put(IMAGE, "db");
        assertThat(create("device").json().path("hint").asText()).contains("vt backups setup");
        LeaseHolder first = startProtectedVm("device");
        TestReply unscheduled = server.operator()
                .patch(
                        "/v1/vms/" + vmId,
                        Json.object().set("backup", Json.object().put("every_seconds", 0)));
        assertThat(unscheduled.code()).isEqualTo("invalid_argument");
        Path calls = server.dataDir().resolve("hook-calls");
        Files.writeString(server.fenceHook(), "#!/bin/sh\necho \"$@\" >> '" + calls + "'\n");
        Files.setPosixFilePermissions(server.fenceHook(), PosixFilePermissions.fromString("rwx------"));

        attachDisk("late");
        assertThat(vm().at("/ha/detail").asText()).contains("disk late was attached after the latest backup");
        String second = "/v1/nodes/" + alive.getLast().node.id();
        server.operator().post(second + "/drain", Json.object());

        failAndExpectRestart(first, () -> {
            until(
                    "reported as waiting",
                    vm -> server.operator()
                            .get("/v1/cluster")
                            .json()
                            .path("conditions")
                            .findValuesAsText("code")
                            .contains("vm_restart_waiting"));
            server.operator().post(second + "/activate", Json.object());
        });

        assertThat(vm().at("/ha/detail").asText()).contains("disk late was not in the restored backup");
        assertThat(Files.readAllLines(calls)).containsExactly("first " + first.node.id());
        expectLeaseOnlyAfterStaleRunHasStopped(first);
    }

    @Test
    @Tag("matrix")
    void aVmRestartsOnceItsWitnessConfirmsThatTheLeaseHasExpired() {
        LeaseHolder first = startProtectedVm("self");
        long failedAt = System.nanoTime();

        failAndExpectRestart(first, () -> {});

        assertThat(Duration.ofNanos(System.nanoTime() - failedAt)).isGreaterThan(Duration.ofSeconds(9));
        expectLeaseOnlyAfterStaleRunHasStopped(first);
    }

    @Test
    @Tag("matrix")
    void aVmRestartsOnceAnOperatorHasFencedItsNode() {
        LeaseHolder first = startProtectedVm("manual");

        failAndExpectRestart(first, () -> {
            assertThat(vm().path("detail").asText()).endsWith("vt nodes fence first");
            TestReply fenced = server.operator().post("/v1/nodes/" + first.node.id() + "/fence", Json.object());
            assertThat(fenced.status()).as(fenced.toString()).isEqualTo(200);
        });
    }

    private TestReply create(String fencing) {
        ObjectNode body = Json.object().put("name", "db").put("image", IMAGE).put("start", true);
        body.putObject("ha").put("mode", "restart").put("fencing", fencing);
        return server.operator().post("/v1/vms", body);
    }

    /** Returns the VM's node. A second node is its witness. */
    private LeaseHolder startProtectedVm(String fencing) {
        server.images().put(IMAGE, "db");
        ObjectNode config = Json.object();
        ObjectNode document = config.putObject("document");
        document.putObject("backup")
                .putArray("stores")
                .add("main=dir:" + server.dataDir().resolve("store"));
        document.putObject("ha")
                .put("guard_kill_after_seconds", 5)
                .put("guard_ack_window_seconds", 2)
                .put("self_fence_after_seconds", 10);
        assertThat(server.operator()
                        .ifMatch(0)
                        .put("/v1/cluster/config", config)
                        .status())
                .isEqualTo(200);
        LeaseHolder first = join("first");
        vmId = create(fencing).id();
        until("running", vm -> vm.path("status").asText().equals("running"));
        assertThat(vm().at("/backup/every_seconds").asInt()).isEqualTo(300);
        assertThat(vm().at("/ha/state").asText()).isEqualTo("no_backup");
        join("second");
        until("protected", vm -> {
            finishBackups(first.node);
            return vm.at("/ha/state").asText().equals("protected");
        });
        return first;
    }

    private void attachDisk(String name) {
        server.operator().post("/v1/vms/" + vmId + "/stop", Json.object());
        until("stopped", vm -> vm.path("status").asText().equals("stopped"));
        String diskId = server.operator()
                .post("/v1/disks", Json.object().put("name", name).put("size_bytes", 1L << 30))
                .id();
        TestReply attached = server.operator()
                .post("/v1/disks/" + diskId + "/attach", Json.object().put("vm_id", vmId));
        assertThat(attached.status()).as(attached.toString()).isEqualTo(200);
        server.operator().send("POST", "/v1/vms/" + vmId + "/start", null);
        until(
                "running again",
                vm -> vm.path("status").asText().equals("running")
                        && vm.at("/ha/state").asText().equals("protected"));
    }

    private LeaseHolder join(String name) {
        LeaseHolder holder = new LeaseHolder(TestNode.on(server, name));
        alive.add(holder);
        await("planned", () -> holder.node.plan() != null);
        return holder;
    }

    private static void finishBackups(TestNode node) {
        Stream.ofNullable(node.plan())
                .map(NodePlan::vms)
                .flatMap(List::stream)
                .flatMap(vm -> Stream.ofNullable(vm.backup()))
                .forEach(job -> node.reportJob(JobStatus.newBuilder()
                        .setJobId(job.backupId())
                        .setStatus("succeeded")
                        .setPlaintextSha256("0".repeat(64))));
    }

    private void failAndExpectRestart(LeaseHolder failed, Runnable whilePending) {
        alive.remove(failed);
        failed.node.disconnect();
        // Long enough that its last heartbeats do not bring it back online.
        server.advance(Duration.ofSeconds(11));
        server.nodeIsOffline(failed.node.id());
        assertThat(vm().path("status").asText()).isEqualTo("unknown");
        assertThat(vm().path("reason_code").asText()).isEqualTo("fence_pending");
        whilePending.run();

        until("restarted", vm -> vm.path("status").asText().equals("running"));

        JsonNode vm = vm();
        assertThat(vm.path("node_id").asText()).isEqualTo(alive.getFirst().node.id());
        assertThat(vm.path("run_epoch").asInt()).isGreaterThan(1);
        assertThat(vm.at("/restored_from/backup_id")).isEqualTo(vm.at("/backup/latest/backup_id"));
        assertThat(vm.at("/ha/restarts_last_hour").asInt()).isEqualTo(1);
    }

    private void expectLeaseOnlyAfterStaleRunHasStopped(LeaseHolder returned) {
        int epoch = vm().path("run_epoch").asInt();
        long until = System.nanoTime() + Duration.ofSeconds(1).toNanos();
        await("a second of refusals", () -> {
            assertThat(returned.renew(Map.of(vmId, 1))).isFalse();
            return System.nanoTime() > until;
        });
        await("granted", () -> returned.renew(Map.of(vmId, epoch)));
        returned.node.close();
    }

    private void until(String what, Predicate<JsonNode> condition) {
        await(what, () -> {
            alive.forEach(LeaseHolder::renew);
            return condition.test(vm());
        });
    }

    private JsonNode vm() {
        return server.operator().get("/v1/vms/" + vmId).json();
    }
}
