package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.BackupStore;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.proto.JobCredentialsResponse;
import dev.vt.api.proto.JobStatus;
import dev.vt.kernel.Json;
import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests volume snapshots and backups on a node with real microVMs. */
class VolumeJobsOnQemuTest extends NodeWithVolumes {
    /** A VM that is writing is frozen, paused for the copy, and resumed. */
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

        // The plan does not list the snapshot and its job has finished, so it is deleted.
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)), one.running(1));
        Await.until("freed", () -> !Files.exists(snapshot));
        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)));
        server.awaitStatus(one.id(), "stopped", Duration.ofSeconds(60));
    }

    /** Restic does not outlive the agent that feeds it, so a truncated backup is never stored as complete. */
    @Test
    @Tag("matrix")
    void killingTheAgentStopsItsBackupAndDoesNotBlockTheNext() throws Exception {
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
        // Its leftovers in the store, including a lock, do not block the next backup.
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
}
