package dev.vt.control.compute.instance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.testing.GoldenEvents;
import dev.vt.kernel.Json;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstanceEventCodecTest {
    private static final String HASH = "sha256:" + "ab".repeat(32);

    private final GoldenEvents goldens = new GoldenEvents(InstanceEvent.class, "placement");

    private void check(InstanceEvent event, String variant) {
        // As read back from the log, where a small long becomes an int.
        ObjectNode payload =
                (ObjectNode) Json.parse(InstanceEvent.CODEC.payload(event).toString());
        goldens.check(InstanceEvent.CODEC.type(event), variant, payload);
        assertThat(InstanceEvent.CODEC.parse(InstanceEvent.CODEC.type(event), payload))
                .isEqualTo(event);
    }

    @Test
    void everyFormMatchesItsGoldenAndRoundTrips() {
        check(
                new InstanceEvent.Allocated(
                        "web",
                        "node_1",
                        "qemu",
                        "rel_1",
                        "sv_1",
                        "dep_1",
                        HASH,
                        "fd00::1",
                        new InstanceEvent.Reserved(500, 1 << 28, 1 << 27, 1L << 32),
                        List.of(),
                        null),
                "");
        check(
                new InstanceEvent.Allocated(
                        "web",
                        "node_1",
                        "sim",
                        "rel_1",
                        null,
                        null,
                        HASH,
                        "fd00::1",
                        new InstanceEvent.Reserved(500, 1 << 28, 0, 1L << 32),
                        List.of(),
                        null),
                "plain");
        check(
                new InstanceEvent.Allocated(
                        "web",
                        "node_1",
                        "sim",
                        "rel_1",
                        null,
                        null,
                        HASH,
                        "fd00::2",
                        new InstanceEvent.Reserved(500, 1 << 28, 0, 1L << 32),
                        List.of(),
                        new InstanceEvent.OfTask("task_1", "prod")),
                "task");
        check(
                new InstanceEvent.Allocated(
                        "db",
                        "node_1",
                        "qemu",
                        "rel_1",
                        null,
                        null,
                        HASH,
                        "fd00::1",
                        new InstanceEvent.Reserved(500, 1 << 28, 0, 1L << 32),
                        List.of(new WorkloadSpec.Mount(
                                "vol_1", "/var/lib/db", false, "3d813cbb-47fb-32ba-91df-831e1593ac29")),
                        null),
                "mounts");
        check(new InstanceEvent.DesiredStateChanged(DesiredState.DRAINING, 10, "rollout_replace"), "");
        check(new InstanceEvent.DesiredStateChanged(DesiredState.STOPPED, null, "node_offline"), "stopped");
        Instant at = Instant.parse("2026-01-01T00:00:00.123Z");
        check(new InstanceEvent.StatusChanged(InstanceStatus.READY, null, null, "boot_1", 0, null, at), "");
        check(new InstanceEvent.StatusChanged(InstanceStatus.FAILED, "exited", "code 3", "boot_1", 2, 3, at), "failed");
    }

    @Test
    void schedulerNoticesMatchTheirGoldens() {
        goldens.check(
                "env.scheduling_blocked",
                "",
                Json.object()
                        .put("process_type", "web")
                        .put("reason_code", "no_capacity_memory")
                        .put("detail", "no candidate has 256 MiB and the driver's overhead free")
                        .put("wanted", 2)
                        .put("placed", 1));
        goldens.check("env.scheduling_unblocked", "", Json.object().put("process_type", "web"));
    }

    @Test
    void everyEventOfThePackageHasAGolden() {
        goldens.checkComplete();
    }
}
