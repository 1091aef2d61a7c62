package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.vt.agent.actor.Timeline;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.SimNode;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.BackupStore;
import dev.vt.api.node.DataDisk;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVm.DesiredState;
import dev.vt.api.node.PlannedVm.Operation;
import dev.vt.api.node.VmBackupJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.JobCredentialsResponse;
import dev.vt.api.proto.JobStatus;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmState;
import dev.vt.runtime.sim.SimDriver;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups and restores of VMs on two complete agents with simulated VMs and real restic. */
class VmBackupsTest {
    private static final String ID = "vm_00000000000000000000000001";
    private static final String DISK = "disk_1";
    private static final String REPOSITORY = "clu_test/vms/" + ID + "/vbk_1";
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int NOISE_BYTES = 24 << 20;

    @TempDir
    Path directory;

    @Test
    void dataWrittenOnOneNodeArrivesOnAnother() throws Exception {
        try (Host source = new Host("a");
                Host target = new Host("b")) {
            source.run(1);
            source.write(ID, "root");
            source.write(DISK, "data");
            JobStatus backup = source.backUp("vbk_1", null);
            assertThat(backup.getConsistency()).isEqualTo("crash");
            assertThat(backup.getPauseMs()).isPositive();
            assertThat(backup.getSizeBytes()).as("holes are skipped").isLessThan(Files.size(source.device(ID)));
            assertThat(new SimDriver(source.node.host).state(ID).phase()).isEqualTo(VmState.Phase.RUNNING);

            // A node that failed while pruning leaves a lock that restic does not get past.
            Files.write(
                    directory.resolve("store").resolve(REPOSITORY).resolve("locks/" + "0".repeat(64)), new byte[99]);
            assertThat(target.restore("op_1", 2, "vbk_1", backup.getPlaintextSha256())
                            .getStatus())
                    .isEqualTo("succeeded");
            target.run(3);

            assertThat(Files.mismatch(source.device(ID), target.device(ID))).isEqualTo(-1);
            assertThat(target.read(DISK)).isEqualTo("data");
            Await.until(
                    "no temporary files",
                    () -> source.staged().isEmpty() && target.staged().isEmpty());
        }
    }

    @Test
    @Tag("matrix")
    void backupsAreIncrementalAndAFailedRestoreChangesNothing() throws Exception {
        try (Host host = new Host("a")) {
            host.run(1);
            byte[] noise = new byte[NOISE_BYTES];
            new Random(1).nextBytes(noise);
            try (RandomAccessFile file = new RandomAccessFile(host.device(DISK).toFile(), "rw")) {
                file.write(noise);
            }
            JobStatus first = host.backUp("vbk_1", null);
            host.write(DISK, "second");
            JobStatus second = host.backUp("vbk_2", null);
            assertThat(first.getStoredBytes()).isGreaterThan(NOISE_BYTES);
            assertThat(second.getStoredBytes()).isLessThan(NOISE_BYTES / 2);
            assertThat(host.backUp("vbk_3", new VmBackupJob.Purge(REPOSITORY, List.of("vbk_1")))
                            .getDetail())
                    .isEmpty();
            host.write(DISK, "newest");

            assertThat(host.restore("op_1", 2, "vbk_1", first.getPlaintextSha256())
                            .getReasonCode())
                    .isEqualTo("backup_not_usable");
            assertThat(host.node.host.vmCount())
                    .as("the run that used the disks was stopped")
                    .isZero();
            assertThat(host.restore("op_2", 3, "vbk_2", first.getPlaintextSha256())
                            .getReasonCode())
                    .isEqualTo("integrity_check_failed");
            assertThat(host.read(DISK)).isEqualTo("newest");

            assertThat(host.restore("op_3", 4, "vbk_2", second.getPlaintextSha256())
                            .getStatus())
                    .isEqualTo("succeeded");
            assertThat(host.read(DISK)).isEqualTo("second");
            assertThat(host.staged()).isEmpty();
        }
    }

    /** A node with a server of its own. All of them share the backup store. */
    private final class Host implements AutoCloseable {
        private final FakeServer server = new FakeServer();
        private final SimNode node;
        private long cursor;

        Host(String name) throws IOException {
            String store = Files.createDirectories(directory.resolve("store")).toString();
            server.jobCredentials = JobCredentialsResponse.newBuilder()
                    .setRepositoryPassword(ByteString.copyFromUtf8("k".repeat(64)))
                    .setStoreJson(ByteString.copyFrom(Json.bytes(
                            new BackupStore("local", "dir", store, null, null, null, null, false, null, null, null))))
                    .build();
            node = new SimNode(directory.resolve(name), server, Timeline.system());
            node.start();
        }

        void run(int epoch) throws InterruptedException {
            plan(vm(epoch, DesiredState.RUNNING, null));
            server.awaitVm(ID, epoch, "running", PATIENCE);
        }

        JobStatus backUp(String id, VmBackupJob.@Nullable Purge purge) throws InterruptedException {
            plan(vm(1, DesiredState.RUNNING, null).withBackup(new VmBackupJob(id, REPOSITORY, 60, purge)));
            JobStatus result = server.awaitJob(id, PATIENCE);
            assertThat(result.getStatus()).as(result.getReasonCode()).isEqualTo("succeeded");
            return result;
        }

        JobStatus restore(String id, int epoch, String backupId, String sha256) throws InterruptedException {
            VmBackupJob.Source source = new VmBackupJob.Source(backupId, REPOSITORY, sha256, Map.of(DISK, DISK));
            plan(vm(
                    epoch,
                    DesiredState.STOPPED,
                    new Operation(id, Operation.Kind.RESTORE, null, null, null, List.of(), source)));
            return server.awaitJob(id, PATIENCE);
        }

        private void plan(PlannedVm vm) {
            server.send(Workloads.vms(Workloads.NODE, ++cursor, vm));
        }

        Path device(String id) {
            return node.dataDir.resolve("volumes/devices/" + id + ".raw");
        }

        List<String> staged() {
            return List.of(node.dataDir.resolve("volumes/partial").toFile().list());
        }

        void write(String id, String text) throws IOException {
            try (RandomAccessFile file = new RandomAccessFile(device(id).toFile(), "rw")) {
                file.writeUTF(text);
            }
        }

        String read(String id) throws IOException {
            try (RandomAccessFile file = new RandomAccessFile(device(id).toFile(), "r")) {
                return file.readUTF();
            }
        }

        @Override
        public void close() {
            node.close();
            server.close();
        }
    }

    private static PlannedVm vm(int epoch, DesiredState state, @Nullable Operation operation) {
        ObjectNode spec = (ObjectNode) Json.toTree(
                Objects.requireNonNull(Workloads.of(ID).vm("db", epoch).spec()));
        spec.withObjectProperty("resources")
                .set("disks", Json.toTree(List.of(new DataDisk(DISK, 0, 64 << 20, "default", false))));
        return new PlannedVm(
                ID,
                epoch,
                epoch,
                state,
                false,
                1,
                List.of(),
                operation,
                Json.read(Json.bytes(spec), WorkloadSpec.class));
    }
}
