package dev.vt.control.sites.updaterun;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Starts the runs that are due. Runs on its reconciler thread only. */
record ScheduleReconciler(ServerContext context, StoredUpdateSchedule.Queries schedules, UpdateRuns runs, SiteEnvs envs)
        implements Reconciler {
    @Override
    public String name() {
        return "site-update-schedules";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(30);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("site_update_run.finished") || eventType.equals("job.finished");
    }

    @Override
    public ReconcileReport reconcile() {
        List<StoredUpdateSchedule> all = schedules.all();
        return ReconcileReport.of(
                all.size(),
                all.stream()
                        .filter(this::isDue)
                        .map(stored -> context.system()
                                .asSystem(
                                        name(),
                                        draft -> start(
                                                draft,
                                                Objects.requireNonNull(
                                                        stored.row().orgId()))))
                        .toList());
    }

    private boolean isDue(StoredUpdateSchedule stored) {
        return stored.nextRunAt()
                .filter(due -> !due.isAfter(context.clock().instant()))
                .isPresent();
    }

    private void start(Draft draft, String orgId) {
        StoredUpdateSchedule stored = schedules.ofOrg(orgId).orElseThrow();
        if (!isDue(stored) || runs.unfinished(orgId).isPresent()) {
            return;
        }
        List<String> targets = envs.productionOf(orgId).stream()
                .filter(env -> !stored.schedule().excludedSiteIds().contains(env.siteId()))
                .map(SiteEnv::id)
                .toList();
        String runId = targets.isEmpty()
                ? null
                : runs.create(draft, orgId, new UpdateRun.Plan(stored.schedule().selection(), targets, true));
        stored.append(draft, new StoredUpdateSchedule.Event.Triggered(runId));
    }
}
