package dev.vt.control.sites.backup;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.storage.backuppolicy.StoredDrills;
import java.util.Objects;

/** Reads a whole backup from its store and verifies its checksum, as a restore does first. It does not contact the host. */
final class DrillJob extends JobKind<DrillJob.Params, NoFields> {
    record Params(String backupId) {}

    private final SiteBackups backups;
    private final StoredDrills drills;

    DrillJob(SiteBackups backups, StoredDrills drills) {
        super("backup_drill", Params.class, NoFields.class);
        this.backups = backups;
        this.drills = drills;
    }

    @Override
    protected boolean background() {
        return true;
    }

    @Override
    protected NoFields run(JobRun run, Params params) {
        SiteBackup backup = backups.requireCompleted(new OrgScope(run.job().orgId()), params.backupId());
        run.allowFor(Objects.requireNonNull(backup.sizeBytes()));
        run.log("reading backup " + backup.id() + " from the store");
        backups.verify(run, backup, Objects.requireNonNull(backup.sha256()));
        run.log("the backup is complete, and its checksum matches");
        return new NoFields();
    }

    @Override
    protected void succeeded(Draft draft, Job job, Params params, NoFields result) {
        drills.succeed(draft, job.id());
    }

    @Override
    protected void failed(Draft draft, Job job, Params params, Failure failure, HostResult result) {
        drills.fail(draft, job.id(), failure.code(), failure.message());
    }
}
