package dev.vt.control.compute.task;

import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.compute.exec.EnvSecrets;
import dev.vt.control.compute.instance.ScheduledProcesses;
import dev.vt.control.compute.log.LogQueries;
import dev.vt.control.compute.placement.PlacementFeature;
import dev.vt.control.compute.workload.TaskCommands;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.ReadAudits;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/** Registers tasks and schedules. */
public final class TaskFeature implements Feature {
    /** The dependencies of the task feature. */
    public record Wiring(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Envs envs,
            DesiredReleases desired,
            Tasks tasks,
            PlacementFeature placement,
            LogQueries logs,
            EnvSecrets secrets,
            Supplier<LimitsSection> limits,
            Clock clock) {}

    private final TaskHandlers handlers;
    private final List<Reconciler> reconcilers;
    private final List<OverviewSource> overview;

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
        this.overview = new TaskOverview(queries).sources();
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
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
        TaskEvent.CODEC.register(schemas);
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
