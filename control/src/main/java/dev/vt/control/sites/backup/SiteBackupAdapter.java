package dev.vt.control.sites.backup;

import dev.vt.control.cluster.backupstore.MissingBackups;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.site.SiteState;
import dev.vt.control.storage.backuppolicy.Attempt;
import dev.vt.control.storage.backuppolicy.BackupAdapter;
import dev.vt.control.storage.backuppolicy.BackupKind;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import dev.vt.control.storage.backuppolicy.BackupSubject;
import dev.vt.control.storage.backuppolicy.Drill;
import dev.vt.control.storage.backuppolicy.PolicySettings;
import dev.vt.control.storage.backuppolicy.StoredDrills;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Connects site environments to the backup policy. A drill is a {@link DrillJob}. Thread-safe. */
public final class SiteBackupAdapter implements BackupAdapter {
    private final StateReader state;
    private final SiteBackups backups;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final StoredDrills drills;
    private final DrillJob drill;

    public SiteBackupAdapter(StateReader state, SiteBackups backups, SiteEnvs envs, Jobs jobs) {
        this.state = state;
        this.backups = backups;
        this.envs = envs;
        this.jobs = jobs;
        this.drills = new StoredDrills(state);
        this.drill = jobs.register(new DrillJob(backups, drills));
    }

    @Override
    public BackupKind kind() {
        return BackupKind.SITE;
    }

    @Override
    public List<BackupSubject> all() {
        List<SiteEnv> all = envs.all();
        Function<String, PolicySettings> stored = backups.schedules.policies.all();
        Function<SiteEnv, BackupSchedule> schedules = backups.schedules.all();
        Function<String, List<Drill>> drilled = drills.all();
        Map<String, List<SiteBackup>> recent =
                backups.queries.recent(all.stream().map(SiteEnv::id).toList());
        Map<String, BackupPolicy> defaults = new HashMap<>();
        Function<String, MissingBackups.Content> missing = new MissingBackups(state).lookup();
        return all.stream()
                .map(env -> subject(
                        env,
                        defaults.computeIfAbsent(env.orgId(), backups.schedules::defaults),
                        schedules.apply(env).with(stored.apply(env.id())),
                        recent.getOrDefault(env.id(), List.of()),
                        drilled.apply(env.id())))
                .map(subject -> subject.without(missing))
                .toList();
    }

    @Override
    public BackupSubject require(Call call) {
        SiteEnv env = envs.require(call);
        return subject(
                        env,
                        backups.schedules.defaults(env.orgId()),
                        backups.schedules.settings(env),
                        backups.queries.recent(List.of(env.id())).getOrDefault(env.id(), List.of()),
                        drills.of(env.id()))
                .without(new MissingBackups(state).lookup());
    }

    /** Only scheduled backups satisfy the schedule, because others may have another scope. */
    private static BackupSubject subject(
            SiteEnv env,
            BackupPolicy defaults,
            PolicySettings settings,
            List<SiteBackup> recent,
            List<Drill> ownDrills) {
        BackupPolicy policy = defaults.with(settings);
        Instant createdAt = env.row().createdAt();
        boolean idle = !env.installed() || env.state() == SiteState.DELETING;
        Instant dueAt = null;
        if (policy.hasSchedule() && !idle) {
            List<Attempt> scheduled = recent.stream()
                    .filter(backup -> backup.reason() == BackupReason.SCHEDULED)
                    .map(SiteBackup::summary)
                    .toList();
            Instant first = BackupPlanner.nextAfter(BackupKind.SITE, env.id(), policy, createdAt);
            dueAt = BackupPlanner.dueAt(BackupKind.SITE, env.id(), policy, scheduled, first)
                    .orElse(null);
        }
        List<Attempt> attempts = recent.stream()
                .filter(backup -> !backup.row().deleted())
                .map(SiteBackup::summary)
                .toList();
        return new BackupSubject(
                BackupKind.SITE,
                env.id(),
                env.label(),
                env.owner(),
                createdAt,
                settings,
                policy,
                attempts,
                ownDrills,
                idle,
                dueAt);
    }

    @Override
    public void configure(Draft draft, Call call, BackupSubject subject, PolicySettings wanted) {
        backups.schedules.configure(draft, envs.get(subject.id()), wanted);
    }

    @Override
    public String startDrill(Draft draft, BackupSubject subject, String backupId) {
        SiteEnv env = envs.get(subject.id());
        SiteBackup backup = backups.queries
                .find(new OrgScope(env.orgId()), backupId)
                .filter(found -> found.siteEnvId().equals(env.id()))
                .orElseThrow(Refusals::notFound);
        SiteBackups.unusable(backup).ifPresent(draft::refuse);
        return drills.start(draft, subject, backupId, jobs.enqueue(draft, drill, env, new DrillJob.Params(backupId)));
    }
}
