package dev.vt.control.storage.vmbackup;

import dev.vt.api.node.VmBackupJob;
import dev.vt.api.proto.JobStatus;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.transport.machineapi.Sources.StatusIntake.Taken;
import dev.vt.eventlog.Actor;
import dev.vt.kernel.Problem;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the results of VM backups from nodes. Thread-safe. */
public final class VmBackupReports {
    private static final Logger log = LoggerFactory.getLogger(VmBackupReports.class);
    private static final int MAX_REASON = 64;
    private static final int MAX_DETAIL = 512;

    private final VmBackups backups;
    private final Vms vms;
    private final SystemMutations mutations;
    private final BooleanSupplier leads;
    private final ServerMetrics metrics;

    /** @param leads whether this server is the leader */
    public VmBackupReports(
            VmBackups backups, Vms vms, SystemMutations mutations, BooleanSupplier leads, ServerMetrics metrics) {
        this.backups = backups;
        this.vms = vms;
        this.mutations = mutations;
        this.leads = leads;
        this.metrics = metrics;
    }

    /** @param again whether this is a repeated report; a follower leaves the first one to the leader */
    public Taken report(String nodeId, JobStatus reported, boolean again) {
        if (!leads.getAsBoolean() && !again) {
            return Taken.LATER;
        }
        String id = reported.getJobId();
        return switch (mutations.run(
                new Actor("node", nodeId),
                draft -> backups.find(id)
                        .filter(backup -> backup.status() == VmBackup.Status.RUNNING
                                && backup.created().nodeId().equals(nodeId))
                        .ifPresent(backup -> end(draft, backup, reported)))) {
            case SystemMutations.Outcome.Applied applied -> {
                backups.find(id).ifPresent(backup -> record(backup, metrics));
                yield Taken.YES;
            }
            case SystemMutations.Outcome.Unchanged unchanged -> Taken.YES;
            case SystemMutations.Outcome.Refused(Problem problem) -> {
                log.warn(
                        "vm backup result not stored backup={} node={} code={}",
                        id,
                        nodeId,
                        problem.code().code());
                yield leads.getAsBoolean() ? Taken.FAILED : Taken.LATER;
            }
        };
    }

    /** Logs and counts a backup that has just ended. */
    static void record(VmBackup backup, ServerMetrics metrics) {
        if (backup.failure() != null) {
            log.warn(
                    "vm backup failed vm={} backup={} reason={}",
                    backup.vmId(),
                    backup.id(),
                    backup.failure().reasonCode());
            metrics.count(Families.VM_BACKUPS, "failed");
        } else if (backup.success() != null) {
            log.info(
                    "vm backup succeeded vm={} backup={} stored_bytes={}",
                    backup.vmId(),
                    backup.id(),
                    backup.success().storedBytes());
            metrics.count(Families.VM_BACKUPS, "succeeded");
        }
    }

    private void end(Draft draft, VmBackup backup, JobStatus reported) {
        Vm vm = vms.find(backup.vmId()).orElseThrow();
        // A failover that commits first must make this attempt see the new run.
        draft.expect(vm.key(), vm.row().resourceVersion());
        Optional<VmBackupEvent.Failed> failure =
                VmBackupPlanner.superseded(backup, backups.source(vm)).or(() -> failure(reported));
        if (failure.isPresent()) {
            VmBackups.append(draft, backup, failure.get());
            return;
        }
        String warning = detail(reported);
        VmBackups.append(
                draft,
                backup,
                new VmBackupEvent.Succeeded(
                        reported.getConsistency().equals("application") ? "application" : "crash",
                        Math.max(0, reported.getSizeBytes()),
                        Math.max(0, reported.getStoredBytes()),
                        reported.getPlaintextSha256(),
                        warning,
                        reported.getPauseMs() > 0 ? reported.getPauseMs() : null));
        VmBackupEvent.Purge purge = backup.created().purge();
        if (purge != null && warning == null) {
            purge.backupIds().stream()
                    .flatMap(id -> backups.find(id).stream())
                    .forEach(purged -> VmBackups.append(draft, purged, new VmBackupEvent.Purged()));
        }
    }

    private static Optional<VmBackupEvent.Failed> failure(JobStatus reported) {
        if (reported.getStatus().equals("succeeded")
                && reported.getPlaintextSha256().matches("[0-9a-f]{64}")) {
            return Optional.empty();
        }
        if (reported.getReasonCode().equals(VmBackupJob.PAUSE_LIMIT)) {
            return Optional.of(new VmBackupEvent.Failed(
                    VmBackupJob.PAUSE_LIMIT,
                    "the VM would be paused for too long: stop it, use a pool with reflinks (XFS, btrfs), or raise the limit"
                            + " with vt config set backup.vm_max_pause_seconds=SECONDS"));
        }
        String reason = reported.getReasonCode().isEmpty() ? "driver_error" : reported.getReasonCode();
        return Optional.of(
                new VmBackupEvent.Failed(reason.substring(0, Math.min(MAX_REASON, reason.length())), detail(reported)));
    }

    private static @Nullable String detail(JobStatus reported) {
        String detail = reported.getDetail();
        return detail.isEmpty() ? null : detail.substring(0, Math.min(MAX_DETAIL, detail.length()));
    }
}
