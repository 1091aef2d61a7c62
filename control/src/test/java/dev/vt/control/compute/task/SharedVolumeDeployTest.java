package dev.vt.control.compute.task;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.Inventory;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import dev.vt.kernel.SharedVolumes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class SharedVolumeDeployTest {
    private static final String PRIVATE = Shop.MANIFEST + """
    [[processes.web.mounts]]
    volume = "data"
    path = "/data"
    [[volumes]]
    name = "data"
    size = "1Gi"
    """;
    private static final String SHARED = PRIVATE + "shared = true\n";
    private static final String COMMAND = "[deploy]\nrelease_command = [\"migrate\"]\n";
    private static final Inventory.Pool POOL = new Inventory.Pool("default", "dir", "reflink", 100L << 30, null, null);

    @RegisterExtension
    final TestServer server = new TestServer();

    @Test
    void theFirstReleaseCommandHasTheVolumeAndLaterDeploysKeepItsServer() {
        TaskFixture f = new TaskFixture(server, POOL);
        String release = f.shop.released("one", SHARED + COMMAND);
        String failing = firstDeploy(f, release);
        reportCreated(f);
        String command = commandOf(f, failing);
        assertThat(f.node.workload(command).process().binds())
                .containsExactly(new WorkloadSpec.Bind("/.vt/volumes/data", "", "/data", false, false, true));
        String holder = instances(f, SharedVolumes.SERVER).getFirst();
        f.node.exit(command, 1);
        f.untilDeploy(failing, "failed");
        assertThat(instances(f, "web")).isEmpty();

        for (String next : List.of(release, f.shop.released("two", SHARED + COMMAND))) {
            String deploy = f.shop.deploy(next).id();
            f.node.exit(commandOf(f, deploy), 0);
            f.untilDeploy(deploy, "succeeded");
        }
        assertThat(f.shop.client()
                        .post(f.shop.env() + "/restarts", Json.object())
                        .status())
                .isBetween(200, 202);
        f.scale("web", 3);
        f.until("scaled", () -> instances(f, "web").size() == 3);
        assertThat(instances(f, SharedVolumes.SERVER)).containsExactly(holder);

        String before = instances(f, "web").getLast();
        f.untilDeploy(f.shop.deployed("two", SHARED.replace("/data", "/other")), "succeeded");
        assertThat(instances(f, "web")).doesNotContain(before);
    }

    @Test
    void aVolumeBecomesSharedAndPrivateAgain() {
        TaskFixture f = new TaskFixture(server, POOL);
        String first = firstDeploy(f, f.shop.released("one", PRIVATE));
        String volume = reportCreated(f);
        f.untilDeploy(first, "succeeded");
        TestReply plan = f.shop.client()
                .post(
                        f.shop.env() + "/plan",
                        Json.object().put("release_id", f.shop.released("one", PRIVATE + COMMAND)));
        assertThat(plan.toString()).contains("the release command does not mount the private volume at /data");
        assertThat(f.shop.deploy(f.shop.released("one", SHARED + COMMAND)).toString())
                .contains("volume_in_use");

        f.untilDeploy(f.shop.deployed("one", SHARED), "succeeded");
        assertThat(devices(f, SharedVolumes.SERVER)).containsExactly(volume);
        assertThat(devices(f, "web")).isEmpty();

        TestReply back = f.shop.client()
                .post(
                        f.shop.env() + "/deploys",
                        Json.object()
                                .put("release_id", f.shop.released("two", PRIVATE))
                                .put("allow_destructive", true));
        f.untilDeploy(back.id(), "succeeded");
        assertThat(devices(f, "web")).containsExactly(volume);
        assertThat(f.run(TaskFixture.command("ls"))
                        .json()
                        .at("/receipt/changes/0/summary")
                        .asText())
                .startsWith("created, but does not mount the private volume at /data");
    }

    /** A new volume needs an online node, and the fake one sends no heartbeats. */
    private static String firstDeploy(TaskFixture f, String release) {
        f.shop.confirmNone();
        f.until("the deploy is accepted", () -> {
            TestReply reply = f.shop.deploy(release);
            assertThat(reply.toString()).containsAnyOf("202 ", "node_not_eligible");
            return reply.status() == 202;
        });
        return f.list("/deploys").getFirst().path("id").asText();
    }

    private static String commandOf(TaskFixture f, String deploy) {
        return f.instanceOf(f.deploy(deploy).path("release_task_id").asText());
    }

    private static List<String> instances(TaskFixture f, String process) {
        return f.node.plan().values().stream()
                .filter(each -> each.desiredState() == NodePlan.DesiredState.RUNNING)
                .filter(each -> each.workload() instanceof WorkloadSpec spec
                        && spec.processType().equals(process))
                .map(NodePlan.Assignment::instanceId)
                .toList();
    }

    private static List<String> devices(TaskFixture f, String process) {
        f.until(process + " is planned", () -> !instances(f, process).isEmpty());
        return f.node.workload(instances(f, process).getFirst()).mounts().stream()
                .map(WorkloadSpec.Mount::volumeId)
                .toList();
    }

    private String reportCreated(TaskFixture f) {
        JsonNode volume = f.shop.client().get(f.shop.org() + "/volumes").json().at("/items/0");
        String id = volume.path("id").asText();
        Owner owner = new Owner(
                volume.path("org_id").textValue(),
                volume.path("project_id").textValue(),
                volume.path("app_id").textValue(),
                volume.path("env_id").textValue());
        server.control()
                .system()
                .asSystem(
                        "test",
                        draft -> draft.append(new NewEvent(
                                new AggregateKey("volume", id),
                                "volume.status_changed",
                                owner,
                                Json.object().put("status", "available"))));
        return id;
    }
}
