package dev.vt.control.storage.backuppolicy;

import dev.vt.control.cluster.config.section.BackupSection;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Location;
import dev.vt.control.iam.auth.ResourceDirectory;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** Reports the backup status of all volumes, VMs and site environments. Thread-safe. */
public final class BackupOverview {
    private final List<BackupAdapter> adapters;
    private final Supplier<BackupSection> config;
    private final Clock clock;

    public BackupOverview(List<BackupAdapter> adapters, Supplier<BackupSection> config, Clock clock) {
        this.adapters = List.copyOf(adapters);
        this.config = config;
        this.clock = clock;
    }

    List<BackupAdapter> adapters() {
        return adapters;
    }

    /** Returns the status of each subject that the caller may read, sorted by id. */
    public List<BackupStatus> visibleTo(Caller caller, ResourceDirectory directory) {
        boolean hasStore = hasStore();
        Instant now = clock.instant();
        return adapters.stream()
                .filter(adapter -> caller.scopes().contains(adapter.kind().scope("read")))
                .flatMap(adapter -> adapter.all().stream())
                .filter(subject -> mayRead(caller, subject, directory))
                .map(subject -> BackupStatus.of(subject, hasStore, now))
                .sorted(Comparator.comparing(BackupStatus::id))
                .toList();
    }

    BackupStatus status(BackupSubject subject) {
        return BackupStatus.of(subject, hasStore(), clock.instant());
    }

    private boolean hasStore() {
        return !config.get().stores().isEmpty();
    }

    private static boolean mayRead(Caller caller, BackupSubject subject, ResourceDirectory directory) {
        String scope = subject.kind().scope("read");
        String orgId = subject.owner().orgId();
        if (orgId == null) {
            return caller.mayOperate(scope);
        }
        return caller.may(scope, Location.of(subject.owner()))
                || (!caller.grantsIn(orgId).isEmpty()
                        && caller.may(scope, directory.locate(subject.owner(), subject.id())));
    }
}
