package dev.vt.control.cluster.backup;

import dev.vt.control.cluster.backup.ClusterBackup.Status;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.store.EventStoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates requested backups on the leader, and prunes that server's oldest files. */
final class BackupReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(BackupReconciler.class);

    private final ClusterBackups backups;
    private final BackupDirectory files;
    private final SystemMutations system;
    private final IntSupplier keep;
    private final String self;
    private final Clock clock;

    BackupReconciler(
            ClusterBackups backups,
            BackupDirectory files,
            SystemMutations system,
            IntSupplier keep,
            String self,
            Clock clock) {
        this.backups = backups;
        this.files = files;
        this.system = system;
        this.keep = keep;
        this.self = self;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "cluster-backup";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(1);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(ClusterBackupEvents.CREATED);
    }

    @Override
    public ReconcileReport reconcile() {
        List<ClusterBackup> requested = backups.in(Status.REQUESTED);
        List<String> problems = new ArrayList<>();
        for (ClusterBackup backup : requested) {
            append(backup, create(backup), problems);
        }
        List<ClusterBackup> succeeded = backups.in(Status.SUCCEEDED);
        List<ClusterBackup> old = BackupPlanner.toPrune(succeeded, self, keep.getAsInt());
        old.forEach(backup -> append(backup, ClusterBackupEvents.pruned(backup.id()), problems));
        sweep();
        return new ReconcileReport(
                requested.size() + succeeded.size(), requested.size() + old.size() - problems.size(), problems);
    }

    private NewEvent create(ClusterBackup backup) {
        try {
            ClusterBackup.Summary summary = files.create(backup.id(), clock.instant());
            log.info(
                    "control plane backed up backup={} event={} bytes={}",
                    backup.id(),
                    summary.lastEventId(),
                    summary.sizeBytes());
            return ClusterBackupEvents.succeeded(backup.id(), self, summary);
        } catch (IOException | EventStoreException e) {
            log.error("cannot create a backup backup={}", backup.id(), e);
            return ClusterBackupEvents.failed(backup.id(), self, e.getClass().getSimpleName());
        }
    }

    private void append(ClusterBackup backup, NewEvent event, List<String> problems) {
        SystemMutations.Outcome outcome = system.asSystem("cluster-backup", draft -> {
            draft.expect(ClusterBackup.key(backup.id()), backup.row().resourceVersion());
            draft.append(event);
        });
        if (outcome instanceof SystemMutations.Outcome.Refused(var problem)) {
            problems.add(problem.code().code());
        }
    }

    /**
     * Deletes files only after the prune event is committed, because a listed backup without a file is worse than an
     * orphaned file.
     */
    private void sweep() {
        Set<String> named = backups.in(Status.SUCCEEDED).stream()
                .filter(backup -> self.equals(backup.serverId()))
                .map(ClusterBackup::id)
                .collect(Collectors.toSet());
        try {
            files.keepOnly(named);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove old backups", e);
        }
    }
}
