package dev.vt.control.storage.volumebackup;

import dev.vt.control.cluster.backupstore.MissingBackups;
import dev.vt.control.cluster.config.section.BackupSection;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.backuppolicy.Attempt;
import dev.vt.control.storage.backuppolicy.BackupAdapter;
import dev.vt.control.storage.backuppolicy.BackupKind;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import dev.vt.control.storage.backuppolicy.BackupSubject;
import dev.vt.control.storage.backuppolicy.Drill;
import dev.vt.control.storage.backuppolicy.PolicySettings;
import dev.vt.control.storage.backuppolicy.RunStatus;
import dev.vt.control.storage.backuppolicy.StoredPolicies;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.VolumeProtection;
import dev.vt.control.storage.volume.Volumes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Connects volumes to the backup policy. A drill is a restore to a temporary volume. Thread-safe. */
public final class VolumeBackupAdapter implements BackupAdapter {
    /** Each backup leaves a row in the view for weeks. */
    private static final int MIN_EVERY_SECONDS = 300;

    private final StateReader state;
    private final Volumes volumes;
    private final VolumeJobs jobs;
    private final StoredPolicies policies;

    public VolumeBackupAdapter(StateReader state, Volumes volumes, VolumeJobs jobs, StoredPolicies policies) {
        this.state = state;
        this.volumes = volumes;
        this.jobs = jobs;
        this.policies = policies;
    }

    @Override
    public BackupKind kind() {
        return BackupKind.VOLUME;
    }

    @Override
    public List<BackupSubject> all() {
        return subjects(volumes.all(), attempts(null));
    }

    List<BackupSubject> subjects(List<Volume> live, Map<String, List<Attempt>> attempts) {
        Function<String, PolicySettings> stored = policies.all();
        Map<String, List<Drill>> drills = drills(null);
        BackupPolicy defaults = defaults();
        Function<String, MissingBackups.Content> missing = new MissingBackups(state).lookup();
        return live.stream()
                .filter(volume -> !isOfDrill(volume))
                .map(volume -> subject(volume, defaults, stored.apply(volume.id()), attempts, drills))
                .map(subject -> subject.without(missing))
                .toList();
    }

    private static boolean isOfDrill(Volume volume) {
        String restoreId = volume.definition().restoreId();
        return restoreId != null && volume.name().equals(Restore.drillName(restoreId));
    }

    @Override
    public BackupSubject require(Call call) {
        Volume volume =
                volumes.find(call.org(), call.pathParameter("volume_id")).orElseThrow(Refusals::notFound);
        if (volume.row().deleted()) {
            throw Refusals.deleted();
        }
        return subject(volume, defaults(), policies.of(volume.id()), attempts(volume.id()), drills(volume.id()))
                .without(new MissingBackups(state).lookup());
    }

    private static BackupSubject subject(
            Volume volume,
            BackupPolicy defaults,
            PolicySettings stored,
            Map<String, List<Attempt>> attempts,
            Map<String, List<Drill>> drills) {
        PolicySettings settings = volume.definition().backupEnabled() ? stored : stored.withEvery(0);
        BackupPolicy policy = defaults.with(settings);
        List<Attempt> backups = attempts.getOrDefault(volume.id(), List.of());
        Instant createdAt = volume.row().createdAt();
        return new BackupSubject(
                BackupKind.VOLUME,
                volume.id(),
                volume.name(),
                volume.owner(),
                createdAt,
                settings,
                policy,
                backups,
                drills.getOrDefault(volume.id(), List.of()),
                !volume.made(),
                BackupPlanner.dueAt(BackupKind.VOLUME, volume.id(), policy, backups, Instant.EPOCH)
                        .filter(due -> volume.made())
                        .orElse(null));
    }

    private BackupPolicy defaults() {
        BackupSection config = jobs.settings().backup();
        return BackupPolicy.defaults(config)
                .with(PolicySettings.NONE
                        .withEvery((int) config.volumeEvery().toSeconds())
                        .withKeepLast(config.volumeKeepLast()));
    }

    /** Returns the ids of the backups that retention prunes, including those of deleted volumes. */
    List<String> expired(Map<String, List<Attempt>> attempts, Instant now) {
        Function<String, PolicySettings> stored = policies.all();
        BackupPolicy defaults = defaults();
        List<String> expired = new ArrayList<>();
        attempts.forEach((volumeId, backups) -> {
            BackupPolicy policy = defaults.with(stored.apply(volumeId));
            List<BackupPlanner.Stored> restorable = backups.stream()
                    .filter(Attempt::restorable)
                    .map(backup ->
                            new BackupPlanner.Stored(backup.backupId(), true, policy.retainUntil(backup.at()), true))
                    .toList();
            expired.addAll(BackupPlanner.expired(policy, restorable, now));
        });
        return expired;
    }

    @Override
    public void configure(Draft draft, Call call, BackupSubject subject, PolicySettings wanted) {
        Integer every = wanted.everySeconds();
        boolean enabled = every == null || every > 0;
        new Checks()
                .that(
                        every == null || every == 0 || every >= MIN_EVERY_SECONDS,
                        "/every_seconds",
                        "must be at least 5 minutes for a volume, or 0 for no scheduled backups")
                .done();
        new VolumeProtection(state).requireAdmin(call, subject.id(), "changing the backup policy");
        volumes.enableBackups(draft, volumes.find(subject.id()).orElseThrow(), enabled);
        // The interval applies again when a manifest or an update of the volume enables backups.
        PolicySettings stored =
                enabled ? wanted : wanted.withEvery(policies.of(subject.id()).everySeconds());
        policies.set(draft, subject.id(), subject.owner(), stored);
    }

    @Override
    public String startDrill(Draft draft, BackupSubject subject, String backupId) {
        Backup backup = jobs.backup(backupId)
                .filter(found -> found.created().volumeId().equals(subject.id()))
                .orElseThrow(Refusals::notFound);
        String id = draft.newId("rst");
        jobs.unusable(backup)
                .ifPresentOrElse(draft::refuse, () -> jobs.restore(draft, backup, id, Restore.drillName(id), null));
        return id;
    }

    /**
     * Returns backups by volume id, newest first.
     *
     * @param volumeId null for all volumes
     */
    Map<String, List<Attempt>> attempts(@Nullable String volumeId) {
        return newestFirst(
                "SELECT id, volume_id, status, reason_code, created_at, deleted_at FROM backups WHERE ",
                "volume_id",
                volumeId,
                row -> {
                    RunStatus status =
                            status(JobState.of(row.getString("status")).orElseThrow());
                    return Optional.of(new Attempt(
                            row.getString("id"),
                            status,
                            AggregateRow.instant(row, "created_at"),
                            status == RunStatus.SUCCEEDED && AggregateRow.nullableInstant(row, "deleted_at") == null,
                            row.getString("reason_code")));
                });
    }

    private Map<String, List<Drill>> drills(@Nullable String volumeId) {
        return newestFirst(
                "SELECT * FROM restores WHERE new_volume_name LIKE 'drill-%' AND ",
                "source_volume_id",
                volumeId,
                row -> Optional.of(Restore.of(row)).filter(Restore::isDrill).map(VolumeBackupAdapter::drill));
    }

    private <T> Map<String, List<T>> newestFirst(
            String select, String volumeColumn, @Nullable String volumeId, VolumeJobs.Row<Optional<T>> reader) {
        String sql =
                select + (volumeId == null ? "TRUE" : volumeColumn + " = ?") + " ORDER BY created_at DESC, id DESC";
        return state.read(handle -> (volumeId == null ? handle.select(sql) : handle.select(sql, volumeId))
                .reduceResultSet(new TreeMap<String, List<T>>(), (byVolume, row, context) -> {
                    List<T> ofVolume = byVolume.computeIfAbsent(row.getString(volumeColumn), id -> new ArrayList<>());
                    reader.of(row).ifPresent(ofVolume::add);
                    return byVolume;
                }));
    }

    private static Drill drill(Restore restore) {
        JobEvent.StatusChanged result = restore.status();
        return new Drill(
                restore.id(),
                restore.created().sourceVolumeId(),
                restore.created().backupId(),
                restore.id(),
                status(result.status()),
                restore.row().createdAt(),
                result.status().ended() ? restore.row().updatedAt() : null,
                result.reasonCode(),
                result.detail());
    }

    private static RunStatus status(JobState job) {
        return switch (job) {
            case QUEUED, RUNNING -> RunStatus.RUNNING;
            case SUCCEEDED -> RunStatus.SUCCEEDED;
            case FAILED -> RunStatus.FAILED;
        };
    }
}
