package dev.vt.control.compute.task;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ReleaseCommandTest {
    private static final String PLAIN = Shop.MANIFEST + "[processes.web.scaling]\nmin = 1\nmax = 3\n";
    private static final String GATED =
            PLAIN + "[deploy]\nrelease_command = [\"migrate\", \"up\"]\nauto_rollback = true\n";

    @RegisterExtension
    final TestServer server = new TestServer();

    private static String taskOf(TaskFixture f, String deploy) {
        return f.deploy(deploy).path("release_task_id").asText();
    }

    private static List<String> releases(TaskFixture f) {
        return f.list("/instances").stream()
                .map(instance -> instance.path("release_id").asText())
                .distinct()
                .toList();
    }

    @Test
    void theNewReleaseStartsOnlyAfterItsCommandSucceeds() {
        TaskFixture f = new TaskFixture(server);
        String old = f.untilDeploy(f.shop.deployed("one", PLAIN), "succeeded")
                .path("release_id")
                .asText();
        String release = f.shop.released("two", GATED);
        assertThat(f.shop.client()
                        .post(f.shop.env() + "/plan", Json.object().put("release_id", release))
                        .toString())
                .contains("runs before the rollout: migrate up");

        String failing = f.shop.deploy(release).id();
        String first = f.instanceOf(taskOf(f, failing));
        assertThat(f.node.workload(first).releaseId()).isEqualTo(release);
        assertThat(f.node.isBackend(first)).isFalse();
        assertThat(f.shop.deploy(release).id()).as("a repeated deploy joins").isEqualTo(failing);
        assertThat(f.scale("web", 2).status()).isEqualTo(200);
        f.until("scaled", () -> f.list("/instances?status=ready").size() == 2);
        f.node.exit(first, 3);

        JsonNode failed = f.untilDeploy(failing, "failed");
        assertThat(failed.path("reason_code").asText()).isEqualTo("release_command_failed");
        assertThat(failed.path("message").asText()).isEqualTo("release command exited with code 3");
        assertThat(f.list("/processes").getFirst().path("release_id").asText()).isEqualTo(old);
        assertThat(releases(f)).containsExactly(old);

        String passing = f.shop.deploy(release).id();
        String second = f.instanceOf(taskOf(f, passing));
        f.node.exit(second, 0);
        f.untilDeploy(passing, "succeeded");
        assertThat(releases(f)).containsExactly(old, release);
        assertThat(f.list("/deploys")).as("no automatic rollback").hasSize(3);
        assertThat(f.list("/tasks")).hasSize(2);
    }

    @Test
    void aNewerDeployWaitsForTheRunningCommandAndRollbacksRunNone() {
        TaskFixture f = new TaskFixture(server);
        String superseded = f.shop.deployed("one", GATED);
        String running = f.instanceOf(taskOf(f, superseded));
        assertThat(f.list("/routes")).isEmpty();

        String newer = f.shop.deployed("two", GATED);
        String waiting = taskOf(f, newer);
        f.until("it waits", () -> f.task(waiting).path("reason_code").asText().equals("previous_release_command"));
        JsonNode first = f.untilDeploy(superseded, "superseded");
        f.node.exit(running, 0);
        f.node.exit(f.instanceOf(waiting), 0);

        assertThat(releases(f)).doesNotContain(first.path("release_id").asText());
        f.untilDeploy(newer, "succeeded");
        assertThat(f.list("/routes")).hasSize(1);

        ObjectNode back =
                Json.object().put("release_id", first.path("release_id").asText());
        f.untilDeploy(
                f.shop.client()
                        .post(f.shop.org() + "/deploys/" + newer + "/rollbacks", back)
                        .id(),
                "succeeded");
        assertThat(f.list("/tasks")).hasSize(2);
    }
}
