package dev.vt.control.storage;

import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.VolumeStatus;
import dev.vt.control.compute.vm.VmReports;
import dev.vt.control.storage.disk.NodeDisks;
import dev.vt.control.storage.vmbackup.VmBackupReports;
import dev.vt.control.storage.vmbackup.VmBackups;
import dev.vt.control.storage.volume.VolumeReports;
import dev.vt.control.storage.volumebackup.JobReports;
import dev.vt.control.transport.machineapi.Sources;
import java.util.function.BooleanSupplier;

/** Passes status reports from nodes on to data disks, volumes, volume jobs, VM disk operations and VM backups. */
record StorageReports(
        NodeDisks disks,
        BooleanSupplier leads,
        VolumeReports volumes,
        JobReports jobs,
        VmReports vms,
        VmBackupReports vmBackups)
        implements Sources.StorageIntake {
    @Override
    public Sources.StatusIntake.Taken volume(String nodeId, VolumeStatus status, boolean again) {
        if (status.getVolumeId().startsWith("disk_")) {
            return disks.freed(nodeId, status.getVolumeId(), leads.getAsBoolean(), again);
        }
        return volumes.report(
                nodeId,
                status.getVolumeId(),
                status.getStatus(),
                status.getReasonCode(),
                status.getDetail(),
                status.getSizeBytes(),
                again);
    }

    @Override
    public Sources.StatusIntake.Taken job(String nodeId, JobStatus status, boolean again) {
        if (VmBackups.isBackupId(status.getJobId())) {
            return vmBackups.report(nodeId, status, again);
        }
        return status.getJobId().startsWith("op_")
                ? vms.operation(nodeId, status, again)
                : jobs.report(nodeId, status, again);
    }
}
