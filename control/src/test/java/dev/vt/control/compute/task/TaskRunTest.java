package dev.vt.control.compute.task;

import static dev.vt.control.compute.task.TaskFixture.command;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.RunOnce;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.compute.placement.FakeNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TaskRunTest {
    /** Hourly, at a minute that is half an hour away, so that only the test's clock makes it due. */
    private final String scheduled = Shop.MANIFEST
            + """
            [processes.report]
            command = ["report"]
            schedule = "%d * * * *"
            schedule_timeout_seconds = 86400
            [processes.report.resources]
            memory = "128Mi"
            """.formatted(LocalTime.now(ZoneOffset.UTC).plusMinutes(30).getMinute());

    @RegisterExtension
    final TestServer server = new TestServer();

    private TaskFixture deployed(String manifest) {
        TaskFixture f = new TaskFixture(server);
        f.untilDeploy(f.shop.deployed("one", manifest), "succeeded");
        return f;
    }

    private long count(String from) {
        return server.control()
                .store()
                .read(handle -> handle.createQuery("SELECT count(*) FROM " + from)
                        .mapTo(Long.class)
                        .one());
    }

    @Test
    void aTaskRunsBesideItsProcessAndFreesEverything() {
        TaskFixture f = deployed(Shop.MANIFEST);
        String id = f.run(command("psql", "--password=hunter2-hunter2")).id();
        String instance = f.instanceOf(id);

        WorkloadSpec workload = f.node.workload(instance);
        assertThat(workload.process().args()).containsExactly("psql", "--password=hunter2-hunter2");
        assertThat(workload.process().argv()).as("keeps the image's ENTRYPOINT").isEmpty();
        assertThat(RunOnce.appliesTo(workload)).isTrue();
        assertThat(workload.health()).isNull();
        assertThat(server.everyColumn()).contains("--password=[redacted]").doesNotContain("hunter2");
        assertThat(f.node.isBackend(instance)).isFalse();
        assertThat(f.list("/processes").getFirst().path("old").asInt()).isZero();
        assertThat(f.shop.client()
                        .post(f.shop.org() + "/instances/" + instance + "/restart", Json.object())
                        .code())
                .isEqualTo("invalid_state");

        f.node.exit(instance, 7);
        assertThat(f.untilTask(id, "failed").path("exit_code").asInt()).isEqualTo(7);
        assertThat(f.node.plan()).hasSize(1);
        assertThat(count("ipam WHERE released_at IS NULL")).isEqualTo(1);
        assertThat(count("node_reservations WHERE instances = 1")).isEqualTo(1);
        assertThat(server.control().store().side("task_command", id)).isEmpty();

        for (int i = 0; i < TaskQueries.HISTORY; i++) {
            f.shop.client()
                    .post(f.shop.org() + "/tasks/" + f.run(command("true")).id() + "/cancel", Json.object());
        }
        f.until(
                "pruned",
                () -> f.list("/tasks?status=cancelled").size() == TaskQueries.HISTORY
                        && f.list("/tasks").size() == TaskQueries.HISTORY);
        assertThat(count("instances_desired WHERE id = '" + instance + "'")).isZero();
        assertThat(count("ipam WHERE owner_id = '" + instance + "'")).isZero();
    }

    @Test
    void aTimeoutOrALostNodeFailsATaskWithoutASecondAttempt() {
        TaskFixture f = deployed(Shop.MANIFEST);
        String slow = f.run(command("sleep", "9").put("timeout_seconds", 1)).id();
        assertThat(f.untilTask(slow, "failed").path("reason_code").asText()).isEqualTo("timeout");

        String lost = f.run(command("sleep", "9")).id();
        f.instanceOf(lost);
        FakeNode.join(server, 2, 16_384);
        f.node.become("active", "offline");
        TestNode.await("failed", () -> f.task(lost).path("status").asText().equals("failed"));
        assertThat(f.task(lost).path("reason_code").asText()).isEqualTo("node_lost");
        assertThat(count("instances_desired WHERE task_id = '" + lost + "'")).isEqualTo(1);
    }

    @Test
    void aProtectedEnvironmentNeedsAnAdminAndAReason() {
        TaskFixture f = deployed(Shop.MANIFEST);
        assertThat(f.run(command()).code()).isEqualTo("invalid_argument");
        assertThat(f.run(command("ls").put("process_type", "nope")).code()).isEqualTo("unknown_process_type");
        f.shop.client().patch(f.shop.env(), Json.object().put("protected", true));
        f.shop.client().patch(f.shop.org(), Json.object().put("developers_may_exec", true));
        TestClient developer =
                People.member(server, "dev@example.com", "developer").console().key("one-key-for-all");
        ObjectNode justified = command("ls").put("reason", "incident 12");

        assertThat(developer.post(f.shop.env() + "/tasks", justified).code()).isEqualTo("protected_env");
        assertThat(f.run(command("ls")).code()).isEqualTo("protected_env");
        String id = f.run(justified).id();
        assertThat(developer
                        .post(f.shop.org() + "/tasks/" + id + "/cancel", Json.object())
                        .code())
                .isEqualTo("protected_env");
        assertThat(f.shop.client().get(f.shop.org() + "/audit?action=task.run").toString())
                .contains(id);
    }

    @Test
    void aScheduledProcessRunsOnlyAsTasksAndNeverOverlaps() {
        TaskFixture f = deployed(scheduled);
        assertThat(f.list("/instances?process_type=report")).isEmpty();
        assertThat(f.scale("report", 1).toString()).contains("runs on a schedule");

        ObjectNode byHand = command().put("process_type", "report");
        String first = f.run(byHand).id();
        String instance = f.instanceOf(first);
        assertThat(f.node.workload(instance).process().argv()).containsExactly("report");
        assertThat(f.run(byHand).toString()).contains(first + " of process report has not ended");
        f.untilDeploy(f.shop.deployed("two", scheduled), "succeeded");
        assertThat(f.task(first).path("status").asText())
                .as("a deploy leaves it alone")
                .isEqualTo("running");

        advanceOneHour(f, "first");
        TestNode.await("a skipped run", () -> f.list("/tasks").size() == 2);
        assertThat(f.list("/schedules").getFirst().at("/runs/0/reason_code").asText())
                .isEqualTo("overlap");

        f.node.exit(instance, 0);
        TestNode.await("it ended", () -> !f.task(first).path("finished_at").isNull());
        advanceOneHour(f, "second");
        TestNode.await("a scheduled run", () -> f.list("/tasks").size() == 3);
        JsonNode next = f.list("/tasks").getLast();
        assertThat(next.path("status").asText()).isNotEqualTo("skipped");
        assertThat(next.path("scheduled_for").asText()).endsWith(":00Z");
    }

    /** The reconciler sleeps by the real clock; a deploy elsewhere wakes it. */
    private void advanceOneHour(TaskFixture f, String app) {
        server.advance(Duration.ofHours(1));
        f.shop.another(app).deployed("one", Shop.MANIFEST.replace("shop.example", app + ".example"));
    }

    @Test
    void aSubstitutedSecretMustExistAndOnlyItsNameIsInThePlan() {
        TaskFixture f = new TaskFixture(server);
        f.shop.confirmNone();
        String release = f.shop.released(
                "one",
                scheduled.replace(
                        "[\"report\"]",
                        "['report', '${secret:PASS}']\nsubstitute_secrets = true\nsecrets.only = ['PASS=KEY']"));
        assertThat(f.shop.deploy(release).json().toString()).contains("secrets_missing", "vt secrets set KEY --env");

        String secrets = f.shop.env() + "/secrets";
        ObjectNode body = Json.object();
        body.withObject("/set/KEY").put("base64", "hunter2".getBytes(UTF_8));
        body.withObject("/set/OTHER").put("base64", "a".getBytes(UTF_8));
        assertThat(f.shop.client().patch(secrets, body).status()).isEqualTo(200);
        f.untilDeploy(f.shop.deploy(release).id(), "succeeded");
        WorkloadSpec workload = f.node.workload(
                f.instanceOf(f.run(command().put("process_type", "report")).id()));

        assertThat(workload.specVersion()).isEqualTo(WorkloadSpec.V4);
        assertThat(workload.secrets())
                .extracting(WorkloadSpec.Secrets::substitute)
                .isEqualTo(List.of("PASS"));
        assertThat(workload + server.everyColumn()).doesNotContain("hunter2");
        assertThat(f.shop.client()
                        .patch(secrets, Json.object().set("set", Json.object().putNull("KEY")))
                        .code())
                .isEqualTo("secrets_missing");
    }
}
