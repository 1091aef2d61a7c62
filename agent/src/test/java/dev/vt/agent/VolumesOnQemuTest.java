package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.os.DiskFile;
import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests volumes in real microVMs. */
class VolumesOnQemuTest extends NodeWithVolumes {
    @Test
    void aHostShutdownGivesTheWorkloadItsGracePeriodAndUnmountsItsVolume() {
        // The handler takes longer than the default grace period of 10 seconds.
        String script = """
                trap 'sleep 12; echo flushed > /data/a/last; exit' TERM
                httpd -p 0.0.0.0:8080
                while :; do sleep 1; done""";
        Workloads slow =
                writer(1).argv("/bin/sh", "-c", script).stopGrace(60).mounts(mount(A, UUID_A, "/data/a", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE)), slow.running(1));
        server.awaitStatus(slow.id(), "ready", BOOT);

        assertThat(agent.stopWithVms()).isZero();

        assertThat(HostCommand.run(
                        List.of("debugfs", "-R", "cat /last", device(A).toString())))
                .contains("flushed");
        assertThat(HostCommand.run(List.of("dumpe2fs", "-h", device(A).toString())))
                .doesNotContain("needs_recovery");
    }

    /** The lifecycle of a volume: created, written, detached, attached to the next instance, grown, deleted. */
    @Test
    void bytesOutliveTheInstanceThatWroteThem() throws Exception {
        Workloads first = writer(1).mounts(mount(A, UUID_A, "/data/a", false), mount(B, UUID_B, "/data/b", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE), volume(B, UUID_B, GIB, Desired.CREATE)), first.running(1));
        server.awaitVolume(A, "available", Duration.ofSeconds(60));
        InstanceStatus ready = server.awaitStatus(first.id(), "ready", BOOT);
        System.out.println("timings " + ready.getTimingsJson().toStringUtf8());
        server.awaitVolume(A, "in_use", Duration.ofSeconds(20));
        server.awaitVolume(B, "in_use", Duration.ofSeconds(20));
        assertThat(run(first, "echo first > /data/a/x; echo second > /data/b/x; cat /data/a/x /data/b/x"))
                .isEqualTo("first\nsecond\n");
        assertThat(run(first, "busybox mount | busybox grep /data/"))
                .contains("/data/a type ext4 (rw,nodev,noatime,discard)");
        // Blocks that the guest discards become holes again.
        run(first, "busybox dd if=/dev/urandom of=/data/a/big bs=1M count=40; busybox sync");
        assertThat(bytesUsed(A)).isGreaterThan(40L << 20);
        run(first, "busybox rm /data/a/big; busybox sync");
        Await.until("discarded", Duration.ofSeconds(60), () -> bytesUsed(A) < 10L << 20);

        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT), volume(B, UUID_B, GIB, Desired.PRESENT)));
        server.awaitStatus(first.id(), "stopped", Duration.ofSeconds(60));
        server.awaitVolume(A, "available", Duration.ofSeconds(20));
        server.awaitVolume(B, "available", Duration.ofSeconds(20));
        assertThat(server.volumeHistory(A))
                .containsExactly("available", "attaching", "in_use", "detaching", "available");
        // Unmounted in the guest, not only synced: there is no journal to replay.
        assertThat(HostCommand.run(List.of("dumpe2fs", "-h", device(A).toString())))
                .doesNotContain("needs_recovery");

        // The next instance mounts them in reverse order, one grown and one read-only.
        Workloads second = writer(2).mounts(mount(B, UUID_B, "/srv/b", true), mount(A, UUID_A, "/srv/a", false));
        plan(
                List.of(volume(A, UUID_A, 2 * GIB, Desired.PRESENT), volume(B, UUID_B, GIB, Desired.PRESENT)),
                second.running(1));
        server.awaitStatus(second.id(), "ready", BOOT);
        assertThat(run(second, "cat /srv/a/x /srv/b/x")).isEqualTo("first\nsecond\n");
        assertThat(run(second, "echo no > /srv/b/x; echo $?")).isEqualTo("1\n");
        assertThat(fileSystemKib(second, "/srv/a")).isGreaterThan(1_900_000);
        assertThat(Files.size(device(A))).isEqualTo(2 * GIB);

        plan(List.of(volume(A, UUID_A, 2 * GIB, Desired.DELETED)));
        server.awaitStatus(second.id(), "stopped", Duration.ofSeconds(60));
        server.awaitVolume(A, "deleted", Duration.ofSeconds(20));
        server.awaitVolume(B, "available", Duration.ofSeconds(20));
        assertThat(list(directory.resolve("data/volumes/devices"))).containsExactly(device(B));
        plan(List.of());
        Await.until(
                "forgotten",
                () -> list(directory.resolve("data/objects/volume")).size() == 1);
        assertThat(Files.exists(device(B)))
                .as("a volume that is missing from the plan is left untouched")
                .isTrue();
    }

    @Test
    void aVolumeGrowsUnderAWriterUnlessItIsReadOnly() throws Exception {
        Workloads one = writer(1).mounts(mount(B, UUID_B, "/data", false), mount(A, UUID_A, "/srv", true));
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE), volume(B, UUID_B, GIB, Desired.CREATE)), one.running(1));
        server.awaitStatus(one.id(), "ready", BOOT);
        startExec(
                one, "while :; do busybox dd if=/dev/zero of=/data/busy bs=64k count=16 conv=fsync 2> /dev/null; done");
        Await.until("writing", () -> run(one, "ls /data").contains("busy"));

        PlannedVolume larger = volume(B, UUID_B, 3 * GIB, Desired.PRESENT);
        plan(List.of(volume(A, UUID_A, 2 * GIB, Desired.PRESENT), larger), one.running(1));

        assertThat(awaitGrowth(B, 3 * GIB).getReasonCode()).isEmpty();
        assertThat(fileSystemKib(one, "/data")).isGreaterThan(2_900_000);
        assertThat(awaitGrowth(A, 2 * GIB).getDetail()).contains("mounted read-only");
        assertThat(Files.size(device(A))).isEqualTo(GIB);
        assertThat(server.volumeHistory(B)).containsOnlyOnce("attaching");
        stop(one, larger);
        HostCommand.run(List.of("e2fsck", "-f", "-n", device(B).toString()));
    }

    /** Each check that rejects an attachment reports its own detail code. */
    @Test
    @Tag("matrix")
    void aMissingOrMismatchedVolumeIsNotAttached() throws Exception {
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE)));
        server.awaitVolume(A, "available", Duration.ofSeconds(60));
        plan(
                List.of(volume(A, UUID_A, GIB, Desired.PRESENT), volume(B, UUID_B, GIB, Desired.PRESENT)),
                writer(1).mounts(mount(B, UUID_B, "/data", false)).running(1),
                writer(2).mounts(mount(A, UUID_B, "/data", false)).running(1),
                writer(3).mounts(mount(A, UUID_A, "/run/../proc", false)).running(1),
                writer(4).mounts(mount(A, UUID_A, "/run", false)).running(1));
        awaitReason(writer(1), "not_on_node");
        awaitReason(writer(2), "fs_mismatch");
        awaitReason(writer(3), "path_invalid");
        awaitReason(writer(4), "path_invalid");
        server.awaitVolume(B, "error", Duration.ofSeconds(20));

        // Only the device lock prevents this attachment.
        try (DiskFile held = DiskFile.read(device(A))) {
            assertThat(held.tryLock()).isTrue();
            plan(
                    List.of(volume(A, UUID_A, GIB, Desired.PRESENT)),
                    writer(5).mounts(mount(A, UUID_A, "/data", false)).running(1));
            awaitReason(writer(5), "busy");
        }
        // The conflict was temporary, so the instance retries.
        server.awaitStatus(writer(5).id(), "ready", BOOT);

        // The agent rejects the same volume for a second instance.
        plan(
                List.of(volume(A, UUID_A, GIB, Desired.PRESENT)),
                writer(5).mounts(mount(A, UUID_A, "/data", false)).running(1),
                writer(6).mounts(mount(A, UUID_A, "/data", false)).running(1));
        awaitReason(writer(6), "busy");

        // The last check is init's, which compares the UUID on the device.
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)));
        server.awaitVolume(A, "available", Duration.ofSeconds(60));
        HostCommand.run(List.of(
                "mke2fs", "-q", "-F", "-t", "ext4", "-U", UUID_B, device(A).toString()));
        plan(
                List.of(volume(A, UUID_A, GIB, Desired.PRESENT)),
                writer(7).mounts(mount(A, UUID_A, "/data", false)).running(1));
        awaitReason(writer(7), "fs_mismatch");
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)));
        server.awaitStatus(writer(7).id(), "stopped", Duration.ofSeconds(60));
        server.awaitVolume(A, "available", Duration.ofSeconds(20));
    }

    /** Killing the agent releases no device lock, and the next agent changes nothing. */
    @Test
    @Tag("matrix")
    void aKilledAgentsVmKeepsItsDiskAndItsLock() throws Exception {
        Workloads one = writer(1).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE)), one.running(1));
        InstanceStatus ready = server.awaitStatus(one.id(), "ready", BOOT);
        run(one, "echo before > /data/x");
        server.awaitVolume(A, "in_use", Duration.ofSeconds(20));
        assertThat(isLocked()).isTrue();
        agent.kill();
        assertThat(isLocked()).isTrue();
        server.statuses.clear();
        server.volumes.clear();
        restartAgent();
        assertThat(run(one, "cat /data/x")).isEqualTo("before\n");
        assertThat(isLocked()).isTrue();
        assertThat(server.statuses).isEmpty();
        assertThat(server.volumes).isEmpty();
        assertThat(agent.log()).contains("instance adopted instance=" + one.id() + " boot=" + ready.getBootId());

        // An agent that has only loaded its state files still rejects a second attachment.
        Workloads two = writer(2).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)), one.running(1), two.running(1));
        awaitReason(two, "busy");
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)));
        server.awaitStatus(one.id(), "stopped", Duration.ofSeconds(60));
        server.awaitVolume(A, "available", Duration.ofSeconds(20));
        assertThat(isLocked()).isFalse();
    }

    /** The third disk of a restored guest has the current content of this instance's volume. */
    @Test
    void aRestoredGuestHasItsVolumeToo() throws Exception {
        Workloads one = writer(1).start("snapshot").mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE)), one.running(1));
        server.awaitStatus(one.id(), "ready", BOOT);
        run(one, "echo cold > /data/x");
        Path templates = directory.resolve("data/vm-templates");
        Await.until(
                "snapshot",
                BOOT,
                () -> list(templates).stream().anyMatch(file -> file.toString().endsWith(".json")));
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)));
        server.awaitStatus(one.id(), "stopped", Duration.ofSeconds(60));
        Workloads two = writer(2).start("snapshot").mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, 2 * GIB, Desired.PRESENT)), two.running(1));
        InstanceStatus ready = server.awaitStatus(two.id(), "ready", BOOT);
        System.out.println("timings " + ready.getTimingsJson().toStringUtf8());
        assertThat(ready.getTimingsJson().toStringUtf8()).contains("restored");
        assertThat(run(two, "cat /data/x; echo warm > /data/y; cat /data/y")).isEqualTo("cold\nwarm\n");
        assertThat(isLocked()).isTrue();
        plan(List.of(volume(A, UUID_A, 2 * GIB, Desired.PRESENT)));
        server.awaitStatus(two.id(), "stopped", Duration.ofSeconds(60));
        server.awaitVolume(A, "available", Duration.ofSeconds(20));
        assertThat(HostCommand.run(List.of("debugfs", "-R", "cat /y", device(A).toString())))
                .contains("warm");
    }

    private void awaitReason(Workloads of, String detail) {
        Await.until(
                of.id() + " " + detail,
                BOOT,
                () -> server.statuses.stream()
                        .anyMatch(status -> status.getInstanceId().equals(of.id())
                                && status.getReasonCode().equals("volume_attach_failed")
                                && status.getDetail().equals(detail)
                                && status.getTimingsJson().toStringUtf8().contains("\"volumes\"")));
    }

    private boolean isLocked() throws IOException {
        try (DiskFile device = DiskFile.read(device(A))) {
            return !device.tryLock();
        }
    }
}
