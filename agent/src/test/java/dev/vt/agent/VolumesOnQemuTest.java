package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.vt.agent.testing.AgentProcess;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.KernelBundles;
import dev.vt.agent.testing.TestImages;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.BackupStore;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.JobCredentialsResponse;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.OpenExec;
import dev.vt.api.proto.ToNode;
import dev.vt.kernel.Json;
import dev.vt.os.DiskFile;
import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Volumes in real microVMs: storage.md §3, §4, §10 and runtime.md §16.4. Needs root, QEMU and a kernel bundle. */
@Tag("slow")
class VolumesOnQemuTest {
    private static final Duration BOOT = Duration.ofMinutes(2);
    private static final long GIB = 1L << 30;
    private static final long PID = ProcessHandle.current().pid();
    private static final String NODE = "node_vvn" + PID;
    private static final String A = "vol_0000000000000000000000000a";
    private static final String B = "vol_0000000000000000000000000b";
    private static final String UUID_A = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final String UUID_B = "bbbbbbbb-0000-4000-8000-000000000002";

    @TempDir
    Path directory;

    private Path runDir;
    private FakeServer server;
    private TestImages images;
    private AgentProcess agent;
    private long cursor;
    private final AtomicInteger execs = new AtomicInteger();
    private boolean onSmallDisk;

    @BeforeEach
    void start() throws Exception {
        runDir = Files.createTempDirectory(Path.of("/dev/shm"), "vvn-agent");
        server = new FakeServer();
        images = new TestImages(directory);
        server.pullToken = TestImages.TOKEN;
        Path data = Files.createDirectories(directory.resolve("data"));
        agent = new AgentProcess(data, runDir, server.address(), KernelBundles.find(), NODE);
        agent.start();
        // The first one finds out what runs VMs here before it links.
        Await.until("the agent is there", BOOT, () -> !server.hellos.isEmpty());
    }

    @AfterEach
    void stop() throws Exception {
        agent.remove();
        if (onSmallDisk) {
            HostCommand.run(
                    List.of("umount", "--lazy", directory.resolve("data").toString()));
        }
        images.close();
        server.close();
    }

    /** The life of a volume: made, written, detached, attached to the next instance, grown, freed. */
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
                .contains("/data/a type ext4 (rw,nosuid,nodev,noatime,discard)");
        // ST4: what the guest frees is a hole again.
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

        // The next one has them the other way round, one of them larger and one of them only to read.
        Workloads second = writer(2).mounts(mount(B, UUID_B, "/srv/b", true), mount(A, UUID_A, "/srv/a", false));
        plan(
                List.of(volume(A, UUID_A, 2 * GIB, Desired.PRESENT), volume(B, UUID_B, GIB, Desired.PRESENT)),
                second.running(1));
        server.awaitStatus(second.id(), "ready", BOOT);
        assertThat(run(second, "cat /srv/a/x /srv/b/x")).isEqualTo("first\nsecond\n");
        assertThat(run(second, "echo no > /srv/b/x; echo $?")).isEqualTo("1\n");
        assertThat(Long.parseLong(run(second, "busybox df -k /srv/a | busybox awk 'NR==2 {print $2}'")
                        .strip()))
                .isGreaterThan(1_900_000);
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
                .as("RT5: an absent volume is left alone")
                .isTrue();
    }

    /** RT19, RT20, ST6, ST10: each gate says which it is. */
    @Test
    void whatMustNotBeAttachedIsNot() throws Exception {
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

        // The device's lock alone.
        try (DiskFile held = DiskFile.read(device(A))) {
            assertThat(held.tryLock()).isTrue();
            plan(
                    List.of(volume(A, UUID_A, GIB, Desired.PRESENT)),
                    writer(5).mounts(mount(A, UUID_A, "/data", false)).running(1));
            awaitReason(writer(5), "busy");
        }
        // It was nobody's fault and is over: the instance tries again.
        server.awaitStatus(writer(5).id(), "ready", BOOT);

        // The node's own word: the same volume for a second instance.
        plan(
                List.of(volume(A, UUID_A, GIB, Desired.PRESENT)),
                writer(5).mounts(mount(A, UUID_A, "/data", false)).running(1),
                writer(6).mounts(mount(A, UUID_A, "/data", false)).running(1));
        awaitReason(writer(6), "busy");

        // What is on the device decides in the end: init looks at its UUID.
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

    /** RT2, RT10 with a disk: an agent that is killed takes no lock away, and the next one changes nothing. */
    @Test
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

        // A second attachment is still refused by an agent that has only read its files.
        Workloads two = writer(2).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)), one.running(1), two.running(1));
        awaitReason(two, "busy");
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)));
        server.awaitStatus(one.id(), "stopped", Duration.ofSeconds(60));
        server.awaitVolume(A, "available", Duration.ofSeconds(20));
        assertThat(isLocked()).isFalse();
    }

    /** ADR 169: all that the node keeps is on a disk that fills up, twice; the second time its agent is killed meanwhile. */
    @Test
    void aGuestWaitsWhileItsNodesDiskIsFullAndLosesNothing() throws Exception {
        Path disk = directory.resolve("data");
        agent.close();
        HostCommand.run(List.of("mount", "-t", "tmpfs", "-o", "size=8G", "tmpfs", disk.toString()));
        onSmallDisk = true;
        restartAgent();
        Workloads one = images.workload(writer(1).id()).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE)), one.running(1));
        server.awaitStatus(one.id(), "ready", BOOT);
        String boot = run(one, "cat /proc/sys/kernel/random/boot_id");
        String write =
                "busybox dd if=/dev/urandom bs=1M count=16 | busybox tee /data/%s | busybox md5sum; busybox sync";

        leaveFree(disk, 1 << 20);
        CompletableFuture<String> sum = CompletableFuture.supplyAsync(() -> run(one, write.formatted("first")));
        awaitWaits(1);
        assertThat(sum).isNotDone();
        leaveFree(disk, 8 * GIB);
        String written = sum.join();
        Await.until("it has room", BOOT, () -> agent.log().contains("vm has room again"));

        leaveFree(disk, 1 << 20);
        startExec(one, write.formatted("second"));
        awaitWaits(2);
        agent.kill();
        restartAgent();
        awaitWaits(3);
        leaveFree(disk, 8 * GIB);
        Await.until(
                "its channel is open again", BOOT, () -> run(one, "echo open").equals("open\n"));
        assertThat(run(one, "echo more > /data/x && busybox sync && cat /proc/sys/kernel/random/boot_id"))
                .isEqualTo(boot);

        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)));
        server.awaitVolume(A, "available", BOOT);
        String check = "e2fsck -fn $0 > /dev/null 2>&1 && debugfs -R 'cat /first' $0 2> /dev/null | md5sum";
        assertThat(HostCommand.run(List.of("sh", "-c", check, device(A).toString())))
                .isEqualToIgnoringNewLines(written);
    }

    private void awaitWaits(int times) {
        Await.until(
                "wait " + times,
                BOOT,
                () -> agent.log()
                                .lines()
                                .filter(line -> line.contains("vm waits for room"))
                                .count()
                        == times);
    }

    private void restartAgent() throws IOException {
        server.hellos.clear();
        agent.start();
        Await.until("agent back", BOOT, () -> !server.hellos.isEmpty());
    }

    private static void leaveFree(Path tmpfs, long bytes) throws IOException {
        FileStore store = Files.getFileStore(tmpfs);
        long size = store.getTotalSpace() - store.getUnallocatedSpace() + bytes;
        HostCommand.run(List.of("mount", "-o", "remount,size=" + size, tmpfs.toString()));
    }

    /** Storage.md §10.1 and §10.2 with a VM that writes: frozen, copied while it stands still, and it goes on. */
    @Test
    void aSnapshotOfARunningVmIsConsistent() throws Exception {
        Workloads one = writer(1).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE)), one.running(1));
        server.awaitStatus(one.id(), "ready", BOOT);
        run(one, "echo old > /data/x");
        server.send(Workloads.plan(
                NODE,
                ++cursor,
                true,
                List.of(volume(A, UUID_A, GIB, Desired.PRESENT)),
                List.of(new VolumeJob("snap_1", VolumeJob.Kind.SNAPSHOT, A, null, null, null, null, 60)),
                one.running(1)));
        JobStatus ended = server.awaitJob("snap_1", Duration.ofSeconds(60));
        assertThat(ended.getReasonCode() + ended.getStatus()).isEqualTo("succeeded");
        assertThat(ended.getConsistency()).isEqualTo("application");
        assertThat(ended.getSizeBytes()).isEqualTo(GIB);
        assertThat(run(one, "echo new > /data/x; cat /data/x")).isEqualTo("new\n");
        Path snapshot = directory.resolve("data/volumes/snapshots/" + A + "/snap_1.raw");
        assertThat(HostCommand.run(List.of("debugfs", "-R", "cat /x", snapshot.toString())))
                .contains("old");
        assertThat(HostCommand.run(List.of("dumpe2fs", "-h", snapshot.toString())))
                .as("application consistent: a freeze leaves no journal to replay")
                .doesNotContain("needs_recovery");

        // Not kept by the plan, and its job over: freed.
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)), one.running(1));
        Await.until("freed", () -> !Files.exists(snapshot));
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)));
        server.awaitStatus(one.id(), "stopped", Duration.ofSeconds(60));
    }

    /** RT36 with a volume: what a restored guest finds behind its third disk is the volume of this instance, as it is now. */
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

    /** ST14 and §10.4: restic does not outlive the agent that feeds it, so half a device is never taken for a whole one. */
    @Test
    void aKilledAgentTakesItsBackupAlong() throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        server.jobCredentials = JobCredentialsResponse.newBuilder()
                .setRepositoryPassword(ByteString.copyFromUtf8("k".repeat(64)))
                .setStoreJson(ByteString.copyFrom(Json.bytes(new BackupStore(
                        "local", "dir", store.toString(), null, null, null, null, false, null, null, null))))
                .build();
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE)));
        server.awaitVolume(A, "available", Duration.ofSeconds(60));
        byte[] noise = new byte[1 << 20];
        try (RandomAccessFile file = new RandomAccessFile(device(A).toFile(), "rw")) {
            for (long at = 300; at < 800; at++) {
                new Random(at).nextBytes(noise);
                file.seek(at << 20);
                file.write(noise);
            }
        }
        job(new VolumeJob("snap_1", VolumeJob.Kind.SNAPSHOT, A, null, null, null, null, 120));
        assertThat(server.awaitJob("snap_1", BOOT).getStatus()).isEqualTo("succeeded");
        job(backup("bak_1"));
        Await.until("fed", BOOT, () -> runsRestic("bak_1") && bytesIn(store) > 1 << 20);
        agent.kill();
        Await.until("restic is gone", Duration.ofSeconds(10), () -> !runsRestic("bak_1"));
        assertThat(names(runDir.resolve("secrets"))).isNotEmpty();
        agent.start();
        assertThat(server.awaitJob("bak_1", BOOT).getReasonCode()).isEqualTo("agent_restarted");
        assertThat(names(runDir.resolve("secrets"))).isEmpty();
        assertThat(list(directory.resolve("data/volumes/partial"))).isEmpty();
        // What it left in the store, a lock among it, is in nobody's way.
        job(backup("bak_2"));
        JobStatus second = server.awaitJob("bak_2", Duration.ofMinutes(4));
        assertThat(second.getReasonCode()).as("%s", agent.log()).isEmpty();
        assertThat(second.getSizeBytes()).isEqualTo(GIB);
    }

    private static VolumeJob backup(String id) {
        return new VolumeJob(id, VolumeJob.Kind.BACKUP, A, "snap_1", "clu_a/org_b/vol_c", null, null, 600);
    }

    private void job(VolumeJob job) {
        server.send(Workloads.plan(
                NODE,
                ++cursor,
                true,
                List.of(new PlannedVolume(
                        A, ++cursor, "default", GIB, "ext4", UUID_A, Desired.PRESENT, List.of("snap_1"))),
                List.of(job)));
    }

    private static boolean runsRestic(String tag) {
        return ProcessHandle.allProcesses()
                .map(process -> process.info().commandLine().orElse(""))
                .anyMatch(line -> line.contains("restic") && line.contains("--tag " + tag));
    }

    private static long bytesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            long sum = 0;
            for (Path file : files.toList()) {
                sum += Files.isRegularFile(file) ? file.toFile().length() : 0;
            }
            return sum;
        }
    }

    private static List<String> names(Path parent) throws IOException {
        return list(parent).stream().map(path -> path.getFileName().toString()).toList();
    }

    private Workloads writer(int number) {
        String id = "inst_" + String.format("%026d", PID * 10 + number);
        return images.workload(id).tcpHealth(8080);
    }

    private static WorkloadSpec.Mount mount(String volumeId, String uuid, String path, boolean readOnly) {
        return new WorkloadSpec.Mount(volumeId, path, readOnly, uuid);
    }

    private PlannedVolume volume(String id, String uuid, long bytes, Desired desired) {
        return new PlannedVolume(id, ++cursor, "default", bytes, "ext4", uuid, desired, List.of());
    }

    private void plan(List<PlannedVolume> volumes, Assignment... instances) {
        server.send(Workloads.plan(NODE, ++cursor, true, volumes, List.of(), instances));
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

    private Path device(String volumeId) {
        return directory.resolve("data/volumes/devices/" + volumeId + ".raw");
    }

    private boolean isLocked() throws IOException {
        try (DiskFile device = DiskFile.read(device(A))) {
            return !device.tryLock();
        }
    }

    private long bytesUsed(String volumeId) {
        return 512
                * Long.parseLong(HostCommand.run(
                                List.of("stat", "-c", "%b", device(volumeId).toString()))
                        .strip());
    }

    /** What a shell in the guest printed. */
    private String run(Workloads in, String script) {
        FakeServer.ExecCall ended = Await.value("exec in " + in.id(), Duration.ofSeconds(60), () -> {
            FakeServer.ExecCall call = startExec(in, script);
            Await.until(
                    "exit frame", Duration.ofSeconds(60), () -> !call.text(0x11).isEmpty() || call.ended);
            return Optional.of(call).filter(c -> c.text(0x11).contains("exit_code"));
        });
        return ended.text(0x02);
    }

    private FakeServer.ExecCall startExec(Workloads in, String script) {
        String execId = "exec_" + execs.incrementAndGet();
        server.send(ToNode.newBuilder()
                .setOpenExec(OpenExec.newBuilder()
                        .setExecId(execId)
                        .setInstanceId(in.id())
                        .addAllArgv(List.of("/bin/sh", "-c", script))
                        .setCols(80)
                        .setRows(24))
                .build());
        return Await.value("exec dialled", Duration.ofSeconds(20), () -> Optional.ofNullable(server.execs.get(execId)));
    }

    private static List<Path> list(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.toList();
        }
    }
}
