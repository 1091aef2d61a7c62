package dev.vt.control.storage.move;

import dev.vt.control.compute.placement.GroupStatuses;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.History;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.storage.volume.VolumeReplacement;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.control.storage.volumebackup.VolumeJobs;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;

/** Registers volume moves. */
public final class VolumeMoveFeature implements Feature {
    private final MoveHandlers handlers;
    private final MoveReconciler reconciler;
    private final List<OverviewSource> overview;

    public VolumeMoveFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Volumes volumes,
            VolumeJobs jobs,
            VolumeReplacement replacement,
            GroupStatuses processes,
            Clock clock) {
        Moves moves = new Moves(state, volumes, jobs, replacement, processes, clock);
        this.handlers = new MoveHandlers(mutations, state, volumes, moves);
        this.reconciler = new MoveReconciler(moves, system);
        this.overview = new MoveOverview(state, volumes, clock).sources();
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public String name() {
        return "volume_move";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        MoveEvent.CODEC.register(schemas);
    }

    @Override
    public List<History> histories() {
        return MoveProjection.HISTORIES;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new MoveProjection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }
}
