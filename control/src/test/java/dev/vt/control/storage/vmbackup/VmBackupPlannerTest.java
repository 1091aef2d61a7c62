package dev.vt.control.storage.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.compute.vm.state.RestorePoint.SavedDisk;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import dev.vt.control.storage.backuppolicy.PolicySettings;
import dev.vt.control.storage.vmbackup.VmBackup.Status;
import dev.vt.control.storage.vmbackup.VmBackup.Trigger;
import dev.vt.control.storage.vmbackup.VmBackupEvent.Purge;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VmBackupPlannerTest {
    private static final BackupPolicy HOURLY = new BackupPolicy(3600, null, 2, null, 600, 30, null);
    private static final BackupSource VM = source("node_1", 1, null);

    private static BackupSource source(String nodeId, int epoch, VmOperation.@Nullable Kind operation) {
        return new BackupSource(nodeId, epoch, VmStatus.RUNNING, operation, List.of(), Instant.MIN);
    }

    private static Instant minute(int minute) {
        return Instant.EPOCH.plusSeconds(60L * minute);
    }

    private static VmBackup backup(int minute, Status status) {
        return backup(minute, status, Trigger.SCHEDULE, false, null);
    }

    private static VmBackup backup(int minute, Status status, Trigger trigger, boolean deleted, @Nullable Purge purge) {
        Instant at = minute(minute);
        return new VmBackup(
                new AggregateRow("vbk_" + minute, null, null, null, null, 1, at, at, deleted ? at : null, 1),
                new VmBackupEvent.Created(
                        "vm_1", "db", trigger, "node_1", 1, "amd64", "main", "repo", List.of(), purge),
                status == Status.SUCCEEDED ? new VmBackupEvent.Succeeded("crash", 1, 1, "a", null, null) : null,
                status == Status.FAILED ? new VmBackupEvent.Failed("store_full", null) : null,
                status == Status.RUNNING ? null : at);
    }

    private static String abandoned(BackupSource vm, boolean reachable, Instant now) {
        return VmBackupPlanner.abandoned(backup(0, Status.RUNNING), vm, reachable, now)
                .map(VmBackupEvent.Failed::reasonCode)
                .orElse("");
    }

    @Test
    void aBackupBelongsToOneRunOnOneReachableNode() {
        assertThat(abandoned(source("node_1", 1, VmOperation.Kind.SNAPSHOT), true, minute(1)))
                .isEmpty();
        assertThat(abandoned(source("node_1", 2, null), true, minute(1))).isEqualTo("stale_run");
        assertThat(abandoned(source("node_2", 1, null), true, minute(1))).isEqualTo("stale_run");
        assertThat(abandoned(source("node_1", 1, VmOperation.Kind.RESTORE), true, minute(1)))
                .isEqualTo("stale_run");
        assertThat(abandoned(source("node_1", 1, VmOperation.Kind.MIGRATE), true, minute(1)))
                .isEqualTo("interrupted");
        assertThat(abandoned(VM, false, minute(1))).isEqualTo("node_offline");
        assertThat(abandoned(VM, true, minute(13 * 60))).isEqualTo("timeout");
    }

    @Test
    void aBackupIsDueAfterTheIntervalAndSoonerAfterAFailureOrAChange() {
        List<VmBackup> good = List.of(backup(5, Status.SUCCEEDED));
        List<VmBackup> failed = List.of(backup(5, Status.FAILED));
        BackupSource withDisk = new BackupSource(
                "node_1",
                1,
                VmStatus.STOPPED,
                null,
                List.of(new SavedDisk("disk_1", "data", 0, 1, "default")),
                minute(0));

        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, VM, null, List.of())).contains(Instant.EPOCH);
        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, VM, null, List.of(backup(5, Status.RUNNING))))
                .isEmpty();
        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, VM, null, good)).contains(minute(65));
        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, VM, minute(6), good)).contains(Instant.EPOCH);
        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, withDisk, null, good)).contains(Instant.EPOCH);
        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, VM, null, failed)).contains(minute(15));
        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, source("node_2", 1, null), null, failed))
                .contains(minute(5));
    }

    @Test
    void aBackupIsDueOnceADiskWasDetachedAndAttachedAgain() {
        BackupSource reattached = new BackupSource("node_1", 1, VmStatus.STOPPED, null, VM.disks(), minute(6));

        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, reattached, null, List.of(backup(5, Status.SUCCEEDED))))
                .contains(Instant.EPOCH);
        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, reattached, null, List.of(backup(6, Status.SUCCEEDED))))
                .contains(minute(66));
    }

    @Test
    void aBackupThatExceededThePauseLimitWaitsForTheInterval() {
        VmBackup failed = backup(5, Status.FAILED);
        VmBackup tooLong = new VmBackup(
                failed.row(), failed.created(), null, new VmBackupEvent.Failed("pause_limit", null), failed.endedAt());

        assertThat(VmBackupPlanner.dueAt("vm_1", HOURLY, VM, null, List.of(tooLong)))
                .contains(minute(65));
    }

    @Test
    void retentionCountsOnlySuccessfulScheduledBackups() {
        List<VmBackup> history = List.of(
                backup(9, Status.FAILED),
                backup(8, Status.FAILED),
                backup(7, Status.FAILED),
                backup(6, Status.FAILED),
                backup(5, Status.SUCCEEDED),
                backup(4, Status.SUCCEEDED, Trigger.SCHEDULE, true, null),
                backup(3, Status.SUCCEEDED),
                backup(2, Status.SUCCEEDED),
                backup(1, Status.SUCCEEDED, Trigger.MANUAL, false, null));

        assertThat(VmBackupPlanner.expired(HOURLY, history, minute(10)))
                .extracting(VmBackup::id)
                .containsExactly("vbk_2", "vbk_6");
        assertThat(VmBackupPlanner.expired(HOURLY.with(PolicySettings.NONE.withEvery(0)), history, minute(10)))
                .extracting(VmBackup::id)
                .containsExactly("vbk_6");
    }

    @Test
    void deletedBackupsArePurgedInGroupsOrAfterAnHour() {
        List<VmBackup> deleted = IntStream.range(0, 10)
                .mapToObj(minute -> backup(minute, Status.SUCCEEDED, Trigger.SCHEDULE, true, null))
                .toList();

        assertThat(Objects.requireNonNull(VmBackupPlanner.purge("main", deleted, minute(10)))
                        .backupIds())
                .hasSize(10);
        assertThat(VmBackupPlanner.purge("other", deleted, minute(10))).isNull();
        assertThat(VmBackupPlanner.purge("main", deleted.subList(0, 1), minute(10)))
                .isNull();
        assertThat(VmBackupPlanner.purge("main", deleted.subList(0, 1), minute(61)))
                .isEqualTo(new Purge("repo", List.of("vbk_0")));
    }

    @Test
    void aRepositoryThatAnotherNodeMayHaveLeftLockedIsNotUsed() {
        List<VmBackup> pruning =
                List.of(backup(2, Status.FAILED, Trigger.SCHEDULE, false, new Purge("repo", List.of("vbk_0"))));

        assertThat(VmBackupPlanner.repository("main", "node_2", List.of(backup(2, Status.FAILED))))
                .contains("repo");
        assertThat(VmBackupPlanner.repository("main", "node_1", pruning)).contains("repo");
        assertThat(VmBackupPlanner.repository("main", "node_2", pruning)).isEmpty();
    }
}
