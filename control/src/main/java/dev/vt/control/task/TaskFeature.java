package dev.vt.control.task;

import dev.vt.control.audit.ReadAudits;
import dev.vt.control.config.ClusterConfig;
import dev.vt.control.desired.DesiredReleases;
import dev.vt.control.env.Envs;
import dev.vt.control.exec.SecretWords;
import dev.vt.control.feature.Feature;
import dev.vt.control.feature.Mutations;
import dev.vt.control.feature.Reconciler;
import dev.vt.control.feature.SealedRecords;
import dev.vt.control.feature.StateReader;
import dev.vt.control.feature.SystemMutations;
import dev.vt.control.http.Endpoint;
import dev.vt.control.log.LogQueries;
import dev.vt.control.placement.PlacementFeature;
import dev.vt.control.placement.ScheduledProcesses;
import dev.vt.control.placement.TaskCommands;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/** Registers tasks and schedules. */
public final class TaskFeature implements Feature {
    /** What tasks need of other resources. */
    public record Wiring(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Envs envs,
            DesiredReleases desired,
            Tasks tasks,
            PlacementFeature placement,
            LogQueries logs,
            SecretWords secrets,
            Supplier<ClusterConfig.Limits> limits,
            Clock clock) {}

    private final TaskHandlers handlers;
    private final List<Reconciler> reconcilers;

    public TaskFeature(Wiring w) {
        TaskQueries queries = new TaskQueries(w.state());
        ScheduledProcesses scheduled = w.placement().scheduled();
        this.handlers = new TaskHandlers(
                w.mutations(),
                w.state(),
                w.envs(),
                queries,
                w.tasks(),
                new TaskRuns(queries, w.tasks(), w.desired(), scheduled, w.secrets()),
                new TaskOutput(w.tasks(), w.logs(), new ReadAudits(w.system()), w.limits(), w.clock()),
                scheduled,
                w.clock());
        this.reconcilers = List.of(
                new TaskReconciler(queries, w.tasks(), w.placement().tasks(), w.envs(), w.system()),
                new ScheduleReconciler(scheduled, queries, w.tasks(), w.system(), w.clock()),
                new TaskPruner(queries, w.tasks(), w.system()));
    }

    @Override
    public String name() {
        return "task";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new TaskProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(TaskFeature.class, "task.events.json");
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(TaskCommands.RECORDS);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return reconcilers;
    }
}
