package dev.vt.control.compute.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.Inventory;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.GuestTools;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class RescueTaskTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    @Test
    void aRescueTaskAndItsProcessTakeTurnsWithTheVolume() {
        TaskFixture f =
                new TaskFixture(server, new Inventory.Pool("default", "dir", "reflink", 100L << 30, null, null));
        f.shop.confirmNone();
        String release = f.shop.released("one", """
                schema_version = "v1"
                volumes = [{ name = "data", size = "1Gi" }]
                [processes.db]
                args = ["crash"]
                resources.memory = "256Mi"
                mounts = [{ volume = "data", path = "/data" }]
                """);
        f.until("an online node takes the volume", () -> f.shop.deploy(release).status() == 202);
        String volume = f.shop.client()
                .get(f.shop.org() + "/volumes")
                .json()
                .at("/items/0/id")
                .asText();
        Owner owner = server.control()
                .store()
                .read(handle -> handle.createQuery("SELECT org_id, project_id, app_id, env_id FROM volumes")
                        .map((row, _) ->
                                new Owner(row.getString(1), row.getString(2), row.getString(3), row.getString(4)))
                        .one());
        NewEvent created = new NewEvent(
                new AggregateKey("volume", volume),
                "volume.status_changed",
                owner,
                Json.object().put("status", "available"));
        assertThat(server.control().system().asSystem("test", draft -> draft.append(created)))
                .isInstanceOf(SystemMutations.Outcome.Applied.class);
        f.untilDeploy(f.list("/deploys").getFirst().path("id").asText(), "succeeded");

        String id = f.run(Json.object().put("rescue", true)).id();
        f.until("the task waits", () -> f.task(id).path("reason_code").asText().equals("volume_in_use"));
        f.scale("db", 0);
        String instance = f.instanceOf(id);
        WorkloadSpec workload = f.node.workload(instance);
        assertThat(workload.mounts()).extracting(WorkloadSpec.Mount::volumeId).containsExactly(volume);
        assertThat(workload.process().argv()).isEqualTo(GuestTools.IDLE);
        assertThat(workload.process().args()).isNull();

        f.scale("db", 1);
        f.until(
                "the process waits",
                () -> f.list("/processes")
                        .getFirst()
                        .path("reason_code")
                        .asText()
                        .equals("volume_in_use"));
        assertThat(f.node.plan()).containsOnlyKeys(instance);

        f.shop.client().post(f.shop.org() + "/tasks/" + id + "/cancel", Json.object());
        f.until(
                "the process runs",
                () -> f.list("/processes").getFirst().path("ready").asInt() == 1);
    }
}
