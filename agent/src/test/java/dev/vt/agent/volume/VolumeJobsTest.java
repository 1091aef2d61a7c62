package dev.vt.agent.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.vt.agent.actor.Timeline;
import dev.vt.agent.state.StateFiles;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.SimNode;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.BackupStore;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.VolumeJob.Kind;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.JobCredentialsResponse;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.OpenExec;
import dev.vt.api.proto.ToNode;
import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarWriter;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.os.DiskFile;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.sim.GuestScript;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the volume and job statuses that a complete agent reports, with simulated VMs and real file systems. Needs
 * e2fsprogs and restic.
 */
class VolumeJobsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long SIZE = 64L << 20;
    private static final String A = "vol_0000000000000000000000000a";
    private static final String B = "vol_0000000000000000000000000b";
    private static final String UUID = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final String REPOSITORY = "clu_test/org_1/" + A;

    @TempDir
    Path directory;

    private FakeServer server;
    private SimNode node;
    private long cursor;

    @BeforeEach
    void start() throws Exception {
        server = new FakeServer();
        node = new SimNode(directory, server, Timeline.system());
        Path store = Files.createDirectory(directory.resolve("store"));
        server.jobCredentials = credentials(store);
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
        server.close();
        assertThat(names("partial")).isEmpty();
    }

    /** A volume is written, snapshotted, overwritten, backed up and restored. The restore has the snapshot's data. */
    @Test
    void aRestoredVolumeIsWhatItWasAtItsSnapshot() throws Exception {
        node.start();
        makeVolume();
        writeFile("note", "the old bytes");
        run(snapshot("snap_1"));
        writeFile("other", "the new bytes");
        JobStatus backup = run(List.of("snap_1"), backup("bak_1", "snap_1"));
        assertThat(backup.getReasonCode()).isEmpty();
        assertThat(backup.getStatus()).isEqualTo("succeeded");
        assertThat(backup.getSizeBytes()).isEqualTo(SIZE);
        assertThat(backup.getStoredBytes()).isPositive();
        assertThat(backup.getPlaintextSha256()).matches("[0-9a-f]{64}");

        JobStatus restore = restore(backup.getPlaintextSha256(), UUID);
        assertThat(restore.getReasonCode()).isEmpty();
        assertThat(restore.getSizeBytes()).isEqualTo(SIZE);
        assertThat(restore.getPlaintextSha256()).isEqualTo(backup.getPlaintextSha256());
        server.awaitVolume(B, "available", PATIENCE);
        assertThat(debugfs("cat /note", device(B))).contains("the old bytes");
        assertThat(debugfs("cat /other", device(B))).contains("File not found");
        assertThat(Files.size(device(B))).isEqualTo(SIZE);
        assertThat(blocks(device(B))).as("zero runs are holes").isLessThan(SIZE / 512 / 2);
        Await.until("no key is left", () -> names(node.secretsDir()).isEmpty());
    }

    /** Needs root and a built guest. */
    @Test
    @Tag("slow")
    void onlyACompleteArchiveFillsAVolumeAndOnlyOnce() throws Exception {
        byte[] program = Files.readAllBytes(Path.of(System.getProperty("vt.root"), "guest/build/vt-container"));
        node.bundle = Files.createDirectory(directory.resolve("bundle"));
        Files.setPosixFilePermissions(
                Files.write(node.bundle.resolve("vt-container"), program),
                PosixFilePermissions.fromString("rwx------"));
        Files.writeString(
                node.bundle.resolve("bundle.json"),
                "{\"files\": {\"vt-container\": {\"sha256\": \"" + Digests.sha256Hex(program) + "\"}}}");
        node.start();
        makeVolume();

        assertThat(upload(Arrays.copyOf(archive("cut", "a/note"), 1024))).contains("it is incomplete");
        assertThat(upload(archive("outside", "../note"))).contains("contains ..");
        assertThat(upload(archive("twice", "note", "note"))).contains("repeats an entry");
        assertThat(upload(archive("first", "a/note"))).isEqualTo("filled\n");
        assertThat(upload(archive("second", "a/note"))).isEqualTo("unchanged\n");
        assertThat(debugfs("cat /a/note", device(A))).contains("first");
    }

    private static byte[] archive(String text, String... names) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (TarWriter tar = new TarWriter(out)) {
            for (String name : names) {
                tar.write(TarEntry.file(name, 0644, text.length()), new ByteArrayInputStream(text.getBytes(UTF_8)));
            }
        }
        return out.toByteArray();
    }

    private String upload(byte[] archive) {
        String id = "exec_" + ++cursor;
        server.send(ToNode.newBuilder()
                .setOpenExec(OpenExec.newBuilder()
                        .setExecId(id)
                        .setInstanceId(A)
                        .setStdin(true)
                        .setMaxDurationS(60))
                .build());
        FakeServer.ExecCall call = Await.value("dialled", PATIENCE, () -> Optional.ofNullable(server.execs.get(id)));
        try {
            call.send(0x01, archive);
            call.send(0x10, "{\"type\":\"eof\"}".getBytes(UTF_8));
        } catch (IllegalStateException ended) {
            // The agent has answered without reading all input.
        }
        Await.until("ended", () -> call.ended);
        return call.text(0x02) + call.text(0x03);
    }

    /** An operator has moved another node's disk into this node. */
    @Test
    void anAdoptedDeviceIsCheckedForItsUuidAndSize() throws Exception {
        node.start();
        makeVolume();
        String other = "vol_0000000000000000000000000c";
        Files.copy(device(A), device(other));
        brought(other, "bbbbbbbb-0000-4000-8000-000000000001");
        assertThat(server.awaitVolume(other, "error", PATIENCE).getReasonCode()).isEqualTo("fs_mismatch");

        Files.copy(device(A), device(B));
        try (RandomAccessFile copy = new RandomAccessFile(device(B).toFile(), "rw")) {
            copy.setLength(SIZE / 2);
            brought(B, UUID);
            assertThat(server.awaitVolume(B, "error", PATIENCE).getReasonCode()).isEqualTo("fs_mismatch");
            copy.setLength(SIZE);
        }
        assertThat(server.awaitVolume(B, "available", PATIENCE).getSizeBytes()).isEqualTo(SIZE);
    }

    @Test
    void aVolumeThatThisMachineAlreadyHasIsReportedAfterItsAdoption() throws Exception {
        node.start();
        makeVolume();
        server.send(Workloads.plan(
                Workloads.NODE, ++cursor, true, List.of(planned(B, Desired.CREATE, List.of())), List.of()));
        server.awaitVolume(B, "available", PATIENCE);
        server.volumes.clear();
        plan(List.of(), List.of());
        assertThat(server.awaitVolume(A, "available", PATIENCE).getSizeBytes()).isEqualTo(SIZE);
    }

    @Test
    void aVolumeAdoptedBeforeTheFirstStartWithANewIdentityIsReported() throws Exception {
        node.start();
        makeVolume();
        Path record = node.dataDir.resolve("objects/volume/" + A + ".json");
        Await.until(
                "the acknowledgement",
                () -> StateFiles.read(record, Json::parse)
                        .orElseThrow()
                        .path("acknowledged")
                        .asBoolean());
        node.killAgent();
        Path saved = node.dataDir.resolve("plan.json");
        Files.writeString(saved, Files.readString(saved).replace(Workloads.NODE, "node_" + "7".repeat(26)));
        server.volumes.clear();
        server.hellos.clear();
        node.start();
        Await.until("the new link", PATIENCE, () -> !server.hellos.isEmpty());
        plan(List.of(), List.of());
        assertThat(server.awaitVolume(A, "available", PATIENCE).getSizeBytes()).isEqualTo(SIZE);
    }

    private void brought(String id, String uuid) {
        PlannedVolume volume =
                new PlannedVolume(id, ++cursor, "default", SIZE, "ext4", uuid, Desired.PRESENT, List.of());
        server.send(Workloads.plan(
                Workloads.NODE, ++cursor, true, List.of(planned(A, Desired.PRESENT, List.of()), volume), List.of()));
    }

    /** A restore whose checksum does not match can never be attached. */
    @Test
    @Tag("matrix")
    void aRestoreThatIsNotIntactLeavesNoDevice() throws Exception {
        node.start();
        makeVolume();
        run(snapshot("snap_1"));
        String sha256 = run(List.of("snap_1"), backup("bak_1", "snap_1")).getPlaintextSha256();
        assertThat(restore("0".repeat(64), UUID).getReasonCode()).isEqualTo("integrity_check_failed");
        assertThat(names("devices")).containsExactly(A + ".raw");
        String other = "bbbbbbbb-0000-4000-8000-000000000001";
        assertThat(restore(sha256, other).getReasonCode()).isEqualTo("integrity_check_failed");
        assertThat(names("devices")).containsExactly(A + ".raw");
        assertThat(server.volumeHistory(B)).isEmpty();
    }

    /** An unprivileged check detects a file system that a guest has corrupted. */
    @Test
    void aBrokenFileSystemIsNotRestored() throws Exception {
        node.start();
        makeVolume();
        byte[] noise = new byte[64 << 10];
        new Random(3).nextBytes(noise);
        try (RandomAccessFile file = new RandomAccessFile(device(A).toFile(), "rw")) {
            for (long at = 64 << 10; at < 2 << 20; at += noise.length) {
                file.seek(at);
                file.write(noise);
            }
        }
        run(snapshot("snap_1"));
        String sha256 = run(List.of("snap_1"), backup("bak_1", "snap_1")).getPlaintextSha256();
        assertThat(restore(sha256, UUID).getReasonCode()).isEqualTo("integrity_check_failed");
        assertThat(names("devices")).containsExactly(A + ".raw");
    }

    @Test
    void aJobWaitsForAServerThatRestartsButNotBeyondItsOwnTime() throws Exception {
        node.start();
        makeVolume();
        run(snapshot("snap_1"));
        server.jobCredentialsLost.set(2);
        assertThat(run(List.of("snap_1"), backup("bak_1", "snap_1")).getReasonCode())
                .isEmpty();
        server.jobCredentialsLost.set(Integer.MAX_VALUE);
        VolumeJob hasty = new VolumeJob("bak_2", Kind.BACKUP, A, "snap_1", REPOSITORY, null, null, 1);
        assertThat(run(List.of("snap_1"), hasty).getReasonCode()).isEqualTo("timeout");
    }

    @Test
    void aJobReportsItsMissingSnapshotStoreOrBackup() throws Exception {
        node.start();
        makeVolume();
        assertThat(run(backup("bak_1", "snap_9")).getReasonCode()).isEqualTo("snapshot_missing");
        run(snapshot("snap_1"));
        // Restic takes longer than this timeout just to open a repository.
        VolumeJob hasty = new VolumeJob("bak_0", Kind.BACKUP, A, "snap_1", REPOSITORY, null, null, 1);
        assertThat(run(List.of("snap_1"), hasty).getReasonCode()).isEqualTo("timeout");
        server.jobCredentials = null;
        assertThat(run(List.of("snap_1"), backup("bak_2", "snap_1")).getReasonCode())
                .isEqualTo("key_unavailable");
        server.jobCredentials = credentials(directory.resolve("not mounted"));
        assertThat(run(List.of("snap_1"), backup("bak_3", "snap_1")).getReasonCode())
                .isEqualTo("store_unreachable");
        assertThat(directory.resolve("not mounted")).doesNotExist();
        server.jobCredentials = credentials(directory.resolve("store"));
        assertThat(restore("0".repeat(64), UUID).getReasonCode()).isEqualTo("backup_not_usable");
        assertThat(names("devices")).containsExactly(A + ".raw");
    }

    /** A job runs once. Requesting it again resends its result. */
    @Test
    void aJobRunsOnceAndResendsItsResultUntilAcknowledged() throws Exception {
        node.start();
        makeVolume();
        server.acknowledging = false;
        plan(List.of(snapshot("snap_1")), List.of());
        server.awaitJob("snap_1", PATIENCE);
        Await.until("resent", PATIENCE, () -> ends("snap_1") > 1);
        Object made = Files.getLastModifiedTime(snapshotFile("snap_1"));
        server.acknowledging = true;
        Await.until("acknowledged", PATIENCE, () -> jobFile("snap_1").contains("\"acknowledged\":true"));
        long before = ends("snap_1");
        plan(List.of(snapshot("snap_1")), List.of());
        Await.until("resent on request", PATIENCE, () -> ends("snap_1") > before);
        assertThat(Files.getLastModifiedTime(snapshotFile("snap_1"))).isEqualTo(made);
        plan(List.of(), List.of("snap_1"));
        Await.until(
                "forgotten", () -> names(node.dataDir.resolve("objects/job")).isEmpty());
        assertThat(snapshotFile("snap_1")).exists();
        plan(List.of(), List.of());
        Await.until("freed", () -> !Files.exists(snapshotFile("snap_1")));
    }

    /** The progress of a job when the agent was killed. */
    enum Step {
        BEGUN,
        HALF_WRITTEN,
        DONE_BUT_NOT_SAVED
    }

    /** The job's partial output is deleted, and the job reports the failure. */
    @ParameterizedTest
    @EnumSource(Step.class)
    void aJobThatACrashCutShortLeavesNothing(Step step) throws Exception {
        node.start();
        makeVolume();
        PlannedVolume restored = planned(B, Desired.RESTORE, List.of());
        Path record = node.dataDir.resolve("objects/volume/" + A + ".json");
        Await.until("acknowledged", () -> Files.readString(record).contains("\"acknowledged\":true"));
        node.killAgent();
        Path pool = node.dataDir.resolve("volumes");
        for (VolumeJob job :
                List.of(snapshot("snap_1"), restoreJob("rst_1", "0".repeat(64)), backup("bak_1", "snap_0"))) {
            Files.write(
                    node.dataDir.resolve("objects/job/" + job.jobId() + ".json"), Json.bytes(JobRecord.started(job)));
        }
        Files.write(node.dataDir.resolve("objects/volume/" + B + ".json"), Json.bytes(VolumeRecord.fresh(restored)));
        switch (step) {
            case BEGUN -> {}
            case HALF_WRITTEN -> {
                Files.write(pool.resolve("partial/" + A + ".snap_1.raw"), new byte[100]);
                Files.write(pool.resolve("partial/" + B + ".raw"), new byte[100]);
            }
            case DONE_BUT_NOT_SAVED -> {
                Files.createDirectories(snapshotFile("snap_1").getParent());
                Files.write(snapshotFile("snap_1"), new byte[100]);
                Files.write(device(B), new byte[100]);
            }
        }
        node.start();
        for (String job : List.of("snap_1", "rst_1", "bak_1")) {
            assertThat(server.awaitJob(job, PATIENCE).getReasonCode()).isEqualTo("agent_restarted");
        }
        assertThat(names("partial")).isEmpty();
        assertThat(names("devices")).containsExactly(A + ".raw");
        assertThat(names("snapshots")).isEmpty();
        assertThat(server.volumeHistory(B)).isEmpty();
        assertThat(server.volumeHistory(A)).containsExactly("available");
    }

    /** The agent rejects a double attachment even if the plan requests one. */
    @Test
    void aSecondInstanceDoesNotGetTheVolume() throws Exception {
        node.start();
        makeVolume();
        Workloads one = Workloads.of("inst_1").mounts(new WorkloadSpec.Mount(A, "/data", false, UUID));
        Workloads two = Workloads.of("inst_2").mounts(new WorkloadSpec.Mount(A, "/data", false, UUID));
        plan(List.of(), List.of(), one.running(1));
        server.awaitStatus("inst_1", "ready");
        server.awaitVolume(A, "in_use", PATIENCE);
        plan(List.of(), List.of(), one.running(1), two.running(1));
        Await.until(
                "refused",
                () -> server.newest("inst_2")
                        .filter(status -> status.getReasonCode().equals("volume_attach_failed")
                                && status.getDetail().equals("busy"))
                        .isPresent());
        assertThat(node.script.count("create", "inst_2")).isZero();
        plan(List.of(), List.of(), two.running(1));
        server.awaitStatus("inst_1", "stopped");
        server.awaitStatus("inst_2", "ready", PATIENCE);
        plan(List.of(), List.of());
        server.awaitStatus("inst_2", "stopped");
        server.awaitVolume(A, "available", PATIENCE);
    }

    /** An unresponsive guest delays the snapshot by two seconds and makes it only crash consistent. The VM resumes. */
    @Test
    void aGuestThatDoesNotFreezeIsNotWaitedFor() throws Exception {
        node.script.guests(_ -> GuestScript.healthy().ignoringFreeze());
        node.start();
        makeVolume();
        Workloads one = Workloads.of("inst_1").mounts(new WorkloadSpec.Mount(A, "/data", false, UUID));
        plan(List.of(), List.of(), one.running(1));
        server.awaitStatus("inst_1", "ready");
        long before = System.nanoTime();
        plan(List.of(snapshot("snap_1")), List.of(), one.running(1));
        JobStatus ended = server.awaitJob("snap_1", PATIENCE);
        assertThat(Duration.ofNanos(System.nanoTime() - before))
                .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(10));
        assertThat(ended.getStatus()).isEqualTo("succeeded");
        assertThat(ended.getConsistency()).isEqualTo("crash");
        assertThat(server.history("inst_1")).containsExactly("booting", "ready");
        plan(List.of(), List.of());
        assertThat(server.awaitStatus("inst_1", "stopped").getExitCode()).isZero();
    }

    @Test
    @Tag("matrix")
    void snapshotWaitsForBootingInstance() throws Exception {
        node.script.guests(id -> GuestScript.healthy().startingAfter(Duration.ofSeconds(4)));
        node.start();
        makeVolume();
        Workloads one = Workloads.of("inst_1").mounts(new WorkloadSpec.Mount(A, "/data", false, UUID));
        plan(List.of(), List.of(), one.running(1));
        Await.until("started", PATIENCE, () -> node.script.count("start", "inst_1") > 0);
        // A real VMM holds the lock of its device.
        try (DiskFile vmm = DiskFile.read(device(A))) {
            assertThat(vmm.tryLock()).isTrue();
            plan(List.of(snapshot("snap_1")), List.of(), one.running(1));
            assertThat(server.awaitJob("snap_1", PATIENCE).getStatus()).isEqualTo("succeeded");
        }
        assertThat(snapshotFile("snap_1")).exists();
        assertThat(server.awaitStatus("inst_1", "ready").getReasonCode()).isEmpty();
    }

    /** A volume missing from the plan is left untouched, and a lost device is not recreated. */
    @Test
    void nothingIsMadeOrFreedThatThePlanDoesNotOrder() throws Exception {
        node.start();
        makeVolume();
        server.send(Workloads.plan(++cursor));
        Await.until("applied", () -> server.planResults.size() >= 2);
        assertThat(names("devices")).containsExactly(A + ".raw");
        Files.delete(device(A));
        plan(List.of(), List.of());
        assertThat(server.awaitVolume(A, "error", PATIENCE).getReasonCode()).isEqualTo("not_on_node");
        assertThat(names("devices")).isEmpty();
    }

    /** The server has not yet learned that the volume was created, and requests creation again. */
    @Test
    void aLostDeviceIsNotRecreated() throws Exception {
        node.start();
        makeVolume();
        Files.delete(device(A));
        server.send(Workloads.plan(
                Workloads.NODE, ++cursor, true, List.of(planned(A, Desired.CREATE, List.of())), List.of()));
        assertThat(server.awaitVolume(A, "error", PATIENCE).getReasonCode()).isEqualTo("not_on_node");
        assertThat(names("devices")).isEmpty();
    }

    @Test
    void poolsAreInTheInventoryAndTheHeartbeat() throws Exception {
        node.start();
        Await.until("heartbeat", () -> !server.heartbeats.isEmpty());
        var observed = Json.parse(server.heartbeats.getFirst().getObservedJson().toByteArray());
        assertThat(observed.path("pools").path("default").path("free_bytes").asLong())
                .isPositive();
        var pool = Json.parse(server.hellos.getFirst().getInventoryJson().toByteArray())
                .path("pools")
                .path(0);
        assertThat(pool.path("name").asText()).isEqualTo("default");
        assertThat(pool.path("kind").asText()).isEqualTo("dir");
        assertThat(pool.path("method").asText()).isIn("copy", "reflink");
        assertThat(pool.path("capacity_bytes").asLong()).isPositive();
    }

    private void makeVolume() {
        server.send(Workloads.plan(
                Workloads.NODE, ++cursor, true, List.of(planned(A, Desired.CREATE, List.of())), List.of()));
        assertThat(server.awaitVolume(A, "available", PATIENCE).getSizeBytes()).isEqualTo(SIZE);
    }

    private PlannedVolume planned(String id, Desired desired, List<String> snapshots) {
        return new PlannedVolume(id, ++cursor, "default", SIZE, "ext4", UUID, desired, snapshots);
    }

    private void plan(List<VolumeJob> jobs, List<String> snapshots, Assignment... instances) {
        server.send(Workloads.plan(
                Workloads.NODE, ++cursor, true, List.of(planned(A, Desired.PRESENT, snapshots)), jobs, instances));
    }

    private JobStatus run(VolumeJob job) {
        return run(List.of(), job);
    }

    private JobStatus run(List<String> snapshots, VolumeJob job) {
        plan(List.of(job), snapshots);
        return server.awaitJob(job.jobId(), PATIENCE);
    }

    private int restores;

    private JobStatus restore(String sha256, String uuid) {
        VolumeJob job = restoreJob("rst_" + ++restores, sha256);
        PlannedVolume target =
                new PlannedVolume(B, ++cursor, "default", SIZE, "ext4", uuid, Desired.RESTORE, List.of());
        server.send(Workloads.plan(
                Workloads.NODE,
                ++cursor,
                true,
                List.of(planned(A, Desired.PRESENT, List.of("snap_1")), target),
                List.of(job)));
        return server.awaitJob(job.jobId(), PATIENCE);
    }

    private static VolumeJob snapshot(String id) {
        return new VolumeJob(id, Kind.SNAPSHOT, A, null, null, null, null, 60);
    }

    private static VolumeJob backup(String id, String snapshotId) {
        return new VolumeJob(id, Kind.BACKUP, A, snapshotId, REPOSITORY, null, null, 60);
    }

    private static VolumeJob restoreJob(String id, String sha256) {
        return new VolumeJob(id, Kind.RESTORE, B, null, REPOSITORY, "bak_1", sha256, 60);
    }

    private static JobCredentialsResponse credentials(Path store) {
        return JobCredentialsResponse.newBuilder()
                .setRepositoryPassword(ByteString.copyFrom("k".repeat(64), UTF_8))
                .setStoreJson(ByteString.copyFrom(Json.bytes(new BackupStore(
                        "local", "dir", store.toString(), null, null, null, null, false, null, null, null))))
                .build();
    }

    private long ends(String jobId) {
        return server.jobs.stream()
                .filter(job -> job.getJobId().equals(jobId) && job.getStatus().equals("succeeded"))
                .count();
    }

    private String jobFile(String jobId) throws IOException {
        Path file = node.dataDir.resolve("objects/job/" + jobId + ".json");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private Path device(String volumeId) {
        return node.dataDir.resolve("volumes/devices/" + volumeId + ".raw");
    }

    private Path snapshotFile(String snapshotId) {
        return node.dataDir.resolve("volumes/snapshots/" + A + "/" + snapshotId + ".raw");
    }

    private List<String> names(String part) throws IOException {
        return names(node.dataDir.resolve("volumes").resolve(part));
    }

    private static List<String> names(Path parent) throws IOException {
        List<String> names = new ArrayList<>();
        if (Files.isDirectory(parent)) {
            try (Stream<Path> files = Files.list(parent)) {
                files.map(file -> file.getFileName().toString())
                        .filter(name -> !name.startsWith("vol_") || name.endsWith(".raw"))
                        .forEach(names::add);
            }
        }
        return names;
    }

    private void writeFile(String name, String content) throws IOException {
        Path source = Files.writeString(directory.resolve(name), content);
        HostCommand.run(List.of(
                "debugfs", "-w", "-R", "write " + source + " " + name, device(A).toString()));
    }

    private static String debugfs(String request, Path device) {
        return HostCommand.run(List.of("debugfs", "-R", request, device.toString()));
    }

    private static long blocks(Path file) {
        return Long.parseLong(
                HostCommand.run(List.of("stat", "-c", "%b", file.toString())).strip());
    }
}
