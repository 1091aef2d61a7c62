package dev.vt.control.sites.backup;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.settings.OrgSettings;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import dev.vt.control.storage.backuppolicy.PolicySettings;
import dev.vt.control.storage.backuppolicy.StoredPolicies;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads and changes the backup schedules and policies of environments. Thread-safe. */
public final class BackupSchedules extends ResourceQueries<StoredSchedule> {
    /** A failed backup has usually loaded the host and the network for a long time. */
    private static final int RETRY_SECONDS = 3 * 3600;

    final StoredPolicies policies;

    private final OrgSettings settings;
    private final Supplier<ClusterConfig> config;

    public BackupSchedules(StateReader state, OrgSettings settings, Supplier<ClusterConfig> config) {
        super(state, StoredSchedule.TYPE);
        this.policies = new StoredPolicies(state);
        this.settings = settings;
        this.config = config;
    }

    BackupSchedule of(SiteEnv env) {
        return stored(env)
                .map(StoredSchedule::schedule)
                .orElseGet(() -> BackupSchedule.defaultFor(env.id(), env.kind()));
    }

    /** Like {@link #of}, for any environment without further queries. */
    Function<SiteEnv, BackupSchedule> all() {
        Map<String, BackupSchedule> stored = state.read(handle -> handle.createQuery(
                        "SELECT * FROM " + StoredSchedule.TYPE.table().name() + " WHERE deleted_at IS NULL")
                .map((row, context) -> Map.entry(
                        row.getString("site_env_id"),
                        StoredSchedule.TYPE.reader().read(row).schedule()))
                .collectToMap(Map.Entry::getKey, Map.Entry::getValue));
        return env -> stored.getOrDefault(env.id(), BackupSchedule.defaultFor(env.id(), env.kind()));
    }

    PolicySettings settings(SiteEnv env) {
        return of(env).with(policies.of(env.id()));
    }

    BackupPolicy policy(SiteEnv env) {
        return defaults(env.orgId()).with(settings(env));
    }

    /** The org's retention takes precedence over the cluster's. */
    BackupPolicy defaults(String orgId) {
        ClusterConfig cluster = config.get();
        int days = Objects.requireNonNullElse(settings.of(orgId).backupRetentionDays(), (int)
                cluster.sites().backups().toDays());
        return BackupPolicy.defaults(cluster.backup())
                .with(new PolicySettings(null, null, null, days, RETRY_SECONDS, null, null));
    }

    /** Stores the settings in the environment's schedule, and those that it lacks as a policy. */
    void configure(Draft draft, SiteEnv env, PolicySettings wanted) {
        BackupSchedule schedule =
                BackupSchedule.defaultFor(env.id(), env.kind()).changedBy(wanted);
        if (!schedule.equals(of(env))) {
            set(draft, env, schedule);
        }
        policies.set(
                draft,
                env.id(),
                env.owner(),
                new PolicySettings(
                        null, null, wanted.keepLast(), null, wanted.retrySeconds(), wanted.drillEveryDays(), null));
    }

    void set(Draft draft, SiteEnv env, BackupSchedule schedule) {
        Optional<StoredSchedule> stored = stored(env);
        if (stored.isPresent()) {
            append(draft, stored.get(), new StoredSchedule.Event.Updated(schedule));
            return;
        }
        AggregateKey key = StoredSchedule.TYPE.key(draft.newId(StoredSchedule.TYPE.idPrefix()));
        draft.race(new Precondition.Claim("site_backup_schedule", env.id(), key))
                .append(StoredSchedule.Event.CODEC.encode(
                        key, env.owner(), new StoredSchedule.Event.Created(env.id(), schedule)));
    }

    void delete(Draft draft, SiteEnv env) {
        stored(env)
                .ifPresent(stored -> append(
                        draft.require(new Precondition.ReleaseAll(stored.key())),
                        stored,
                        new StoredSchedule.Event.Deleted()));
    }

    private Optional<StoredSchedule> stored(SiteEnv env) {
        return select("site_env_id = ? AND deleted_at IS NULL", env.id()).stream()
                .findFirst();
    }

    private static void append(Draft draft, StoredSchedule stored, StoredSchedule.Event event) {
        draft.expect(stored.key(), stored.row().resourceVersion())
                .append(StoredSchedule.Event.CODEC.encode(stored.key(), stored.owner(), event));
    }
}
