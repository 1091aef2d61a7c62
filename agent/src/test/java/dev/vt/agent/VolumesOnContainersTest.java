package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.VolumeStatus;
import dev.vt.os.DiskFile;
import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests volumes in real containers. */
class VolumesOnContainersTest extends NodeWithVolumes {
    private static final long SIZE = 128L << 20;

    @Override
    String driver() {
        return "container";
    }

    @Test
    void filesKeepTheirOwnersAcrossUserIdRangesAndGrowth() throws Exception {
        Workloads first = writer(1).mounts(mount(A, UUID_A, "/data/a", false), mount(B, UUID_B, "/www", false));
        plan(
                List.of(volume(A, UUID_A, SIZE, Desired.CREATE), volume(B, UUID_B, SIZE, Desired.CREATE)),
                first.running(1));
        server.awaitStatus(first.id(), "ready", BOOT);
        assertThat(run(first, "echo first > /data/a/x; ls /data/a; busybox stat -c %u:%g /data /data/a /data/a/x"))
                .isEqualTo("x\n0:0\n1000:1000\n1000:1000\n");
        assertThat(run(first, "cat /www/index.html"))
                .as("seeded from the image")
                .contains("hello from");
        run(first, "busybox dd if=/dev/urandom of=/data/a/big bs=1M count=40 conv=fsync");
        assertThat(bytesUsed(A)).isGreaterThan(40L << 20);
        run(first, "busybox rm /data/a/big; busybox sync -f /data/a");
        Await.until("deleted blocks return to the pool", BOOT, () -> bytesUsed(A) < 20L << 20);
        String firstRange = run(first, "cat /proc/self/uid_map");
        stop(first, present());
        assertThat(server.volumeHistory(A))
                .containsExactly("available", "attaching", "in_use", "detaching", "available");
        assertThat(HostCommand.run(List.of("dumpe2fs", "-h", device(A).toString())))
                .doesNotContain("needs_recovery");
        assertThat(debugfs("stat /x", device(A))).containsPattern("User: +1000 +Group: +1000");
        assertThat(agent.log()).doesNotContain("volume conversion started");

        Workloads neighbour = writer(2);
        plan(List.of(present()), neighbour.running(1));
        server.awaitStatus(neighbour.id(), "ready", BOOT);
        Workloads second = writer(3).mounts(mount(A, UUID_A, "/srv/a", false), mount(B, UUID_B, "/srv/b", true));
        plan(
                List.of(volume(A, UUID_A, GIB, Desired.PRESENT), volume(B, UUID_B, SIZE, Desired.PRESENT)),
                neighbour.running(1),
                second.running(1));
        server.awaitStatus(second.id(), "ready", BOOT);
        assertThat(run(second, "cat /proc/self/uid_map")).isNotEqualTo(firstRange);
        assertThat(run(second, "echo second >> /srv/a/x; cat /srv/a/x; busybox stat -c %u:%g /srv/a/x"))
                .isEqualTo("first\nsecond\n1000:1000\n");
        assertThat(run(second, "ls /srv/b; echo no > /srv/b/x; echo $?")).isEqualTo("index.html\n1\n");
        assertThat(fileSystemKib(second, "/srv/a")).isGreaterThan(900_000);
        assertThat(agent.log()).doesNotContain("volume conversion started volume=" + B);
    }

    /** {@link ContainersOnGuestKernelTest} covers the growth itself on a test host without the capability. */
    @Test
    void aVolumeGrowsInUseOrReportsTheMissingCapability() throws Exception {
        Workloads one = started(1, Desired.CREATE);
        PlannedVolume larger = volume(A, UUID_A, GIB, Desired.PRESENT);
        plan(List.of(larger), one.running(1));

        VolumeStatus outcome = awaitGrowth(A, GIB);

        if (!HostCommand.run(List.of("setpriv", "--dump")).contains("sys_resource")) {
            assertThat(outcome.getReasonCode()).isEqualTo("volume_restart_required");
            assertThat(outcome.getDetail()).contains("CAP_SYS_RESOURCE");
            stop(one, larger);
            one = writer(2).mounts(mount(A, UUID_A, "/data", false));
            plan(List.of(larger), one.running(1));
            server.awaitStatus(one.id(), "ready", BOOT);
        }
        assertThat(fileSystemKib(one, "/data")).isGreaterThan(900_000);
    }

    @Test
    void snapshotOfAWritingContainerIsConsistent() throws Exception {
        Workloads one = started(1, Desired.CREATE);
        run(one, "echo unsynced > /data/x");
        startExec(one, "while :; do busybox dd if=/dev/zero of=/data/busy bs=64k count=64 2> /dev/null; done");
        Await.until("writing", () -> run(one, "ls /data").contains("busy"));
        VolumeJob job = new VolumeJob("snap_1", VolumeJob.Kind.SNAPSHOT, A, null, null, null, null, 60);
        assertThat(job(List.of(present()), job, one.running(1)).getConsistency())
                .isEqualTo("application");
        assertThat(run(one, "echo new > /data/x; cat /data/x")).isEqualTo("new\n");
        Path snapshot = directory.resolve("data/volumes/snapshots/" + A + "/snap_1.raw");
        assertThat(debugfs("cat /x", snapshot)).contains("unsynced");
        assertThat(HostCommand.run(List.of("dumpe2fs", "-h", snapshot.toString())))
                .doesNotContain("needs_recovery");
        HostCommand.run(List.of("e2fsck", "-f", "-n", snapshot.toString()));
    }

    @Test
    void volumeSurvivesAKilledAgentAndARebootWithOneWriter() throws Exception {
        Workloads one = started(1, Desired.CREATE);
        run(one, "echo before > /data/x");
        Object inode = Files.getAttribute(device(A), "unix:ino");
        agent.kill();
        assertThat(isLocked()).isTrue();
        restartAgent();
        assertThat(run(one, "cat /data/x")).isEqualTo("before\n");
        Workloads two = writer(2).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(present()), one.running(1), two.running(1));
        assertThat(awaitReason(two, "volume_attach_failed").getDetail()).isEqualTo("busy");
        plan(List.of(present()), one.running(1));
        server.awaitStatus(two.id(), "stopped", BOOT);

        // A reboot ends all processes and empties the run directory.
        agent.kill();
        List<String> process = Files.readAllLines(runDir.resolve("container/" + one.id() + "/process"));
        ProcessIdentity.parse(process.get(0), process.get(1)).kill();
        Await.until("unmounted", () -> !isLocked());
        FileTrees.delete(runDir.resolve("container"));
        FileTrees.delete(runDir.resolve("oci"));
        server.statuses.clear();
        restartAgent();
        server.awaitStatus(one.id(), "ready", BOOT);
        assertThat(run(one, "cat /data/x")).isEqualTo("before\n");
        assertThat(Files.getAttribute(device(A), "unix:ino")).isEqualTo(inode);
        assertThat(agent.log()).doesNotContain("volume conversion started");
    }

    /** A released agent stores no origin, and an operator may write a device while no container holds it. */
    @Test
    void deviceOfUnknownOriginIsConvertedAndNeverMounted() throws Exception {
        Workloads one = started(1, Desired.CREATE);
        run(one, "echo kept > /data/x");
        stop(one, present());

        debugfs("mkdir /added", device(A), "-w");
        assertConvertsBeforeStart(2);

        agent.close();
        Path record = directory.resolve("data/objects/volume/" + A + ".json");
        Files.writeString(record, Files.readString(record).replaceFirst(",\"host_origin\":\\{[^}]*}", ""));
        assertThat(Files.readString(record)).doesNotContain("host_origin");
        restartAgent();
        assertConvertsBeforeStart(3);
    }

    private void assertConvertsBeforeStart(int number) throws IOException {
        Path original = Files.createLink(directory.resolve("original" + number), device(A));
        String before = sha256(original);
        Workloads next = started(number, Desired.PRESENT);
        awaitReason(next, "volume_converting");
        assertThat(run(next, "cat /data/x; ls /data; echo more > /data/y")).startsWith("kept\nadded\nx\n");
        stop(next, present());
        assertThat(Files.isSameFile(original, device(A))).isFalse();
        assertThat(sha256(original)).as("a mount would have changed it").isEqualTo(before);
    }

    @Test
    void damagedDeviceIsRefusedAndLeftUntouched() throws Exception {
        Workloads one = started(1, Desired.CREATE);
        run(one, "busybox mkdir /data/d; echo x > /data/d/x");
        stop(one, present());
        debugfs("clri /d", device(A), "-w");
        String before = sha256(device(A));
        Workloads two = writer(2).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(present()), two.running(1));
        assertThat(awaitReason(two, "volume_conversion_failed").getDetail())
                .contains("the file system is damaged", "vt volumes backups list " + A);
        Await.until(
                "the volume reports it",
                () -> server.volumes.getLast().getDetail().contains("damaged"));
        assertThat(sha256(device(A))).isEqualTo(before);
        assertThat(list(directory.resolve("data/volumes/partial"))).isEmpty();
    }

    private PlannedVolume present() {
        return volume(A, UUID_A, SIZE, Desired.PRESENT);
    }

    private Workloads started(int number, Desired desired) {
        Workloads instance = writer(number).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, SIZE, desired)), instance.running(1));
        server.awaitStatus(instance.id(), "ready", BOOT);
        server.awaitVolume(A, "in_use", BOOT);
        return instance;
    }

    private InstanceStatus awaitReason(Workloads of, String reason) {
        return Await.value(of.id() + " " + reason, BOOT, () -> findReason(of, reason));
    }

    private Optional<InstanceStatus> findReason(Workloads of, String reason) {
        return server.statuses.stream()
                .filter(status -> status.getInstanceId().equals(of.id()))
                .filter(status -> status.getReasonCode().equals(reason))
                .findFirst();
    }

    private boolean isLocked() throws IOException {
        try (DiskFile device = DiskFile.read(device(A))) {
            return !device.tryLock();
        }
    }

    private static String debugfs(String request, Path device, String... options) {
        return HostCommand.run(
                Stream.of(List.of("debugfs"), List.of(options), List.of("-R", request, device.toString()))
                        .flatMap(List::stream)
                        .toList());
    }

    private static String sha256(Path file) {
        return HostCommand.run(List.of("sha256sum", file.toString()));
    }
}
