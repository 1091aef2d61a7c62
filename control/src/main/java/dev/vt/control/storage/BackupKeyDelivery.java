package dev.vt.control.storage;

import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.storage.vmbackup.VmBackups;
import dev.vt.control.storage.volumebackup.VolumeJobs;
import dev.vt.control.transport.machineapi.Sources;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Optional;

/** Delivers the key of the backups of a volume or VM to the node that runs the job. A delivery that cannot be audited is refused. */
record BackupKeyDelivery(VolumeJobs jobs, VmBackups vmBackups, SystemMutations mutations) implements Sources.JobKeys {
    @Override
    public Optional<Sources.JobKey> open(String nodeId, String jobId) {
        Optional<VolumeJobs.Credentials> found;
        try {
            found = jobs.credentials(nodeId, jobId).or(() -> vmBackups.credentials(nodeId, jobId));
        } catch (MasterKeyUnavailableException e) {
            throw new ProblemException(Problem.of(ErrorCode.MASTER_KEY_UNAVAILABLE, "the master key is not available"));
        }
        Owner owner = found.map(VolumeJobs.Credentials::owner).orElse(Owner.NONE);
        SystemMutations.Outcome audited = mutations.run(
                new Actor("node", nodeId),
                draft -> Audit.byMember(
                        draft,
                        owner,
                        "backup_key.deliver",
                        jobId.substring(0, Math.min(64, jobId.length())),
                        found.isPresent()));
        if (audited instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        return found.map(key -> new Sources.JobKey(key.password(), key.store()));
    }
}
