package dev.vt.control.storage.volumebackup;

import dev.vt.control.compute.vm.Vms;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.History;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/** Registers snapshots, backups and restores. */
public final class VolumeJobFeature implements Feature {
    private final SnapshotHandlers snapshots;
    private final BackupHandlers backups;
    private final ImpactHandlers impact;
    private final BackupReconciler reconciler;
    private final List<OverviewSource> overview;

    public VolumeJobFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Volumes volumes,
            VolumeJobs jobs,
            VolumeBackupAdapter adapter,
            Vms vms,
            Clock clock) {
        this.snapshots = new SnapshotHandlers(mutations, state, volumes, jobs);
        this.backups = new BackupHandlers(mutations, state, volumes, jobs);
        this.impact = new ImpactHandlers(state, vms, clock);
        this.reconciler = new BackupReconciler(state, volumes, jobs, adapter, system, clock);
        this.overview = new VolumeJobOverview(state, volumes, jobs, adapter, clock).sources();
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public String name() {
        return "volume_job";
    }

    @Override
    public List<Endpoint> endpoints() {
        return Stream.of(snapshots.endpoints(), backups.endpoints(), impact.endpoints())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        for (String type : List.of("snapshot", "backup", "restore")) {
            schemas.resource(VolumeJobFeature.class, type + ".events.json");
        }
    }

    @Override
    public List<History> histories() {
        return VolumeJobProjection.HISTORIES;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new VolumeJobProjection());
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(RepositoryKeys.RECORDS);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }
}
