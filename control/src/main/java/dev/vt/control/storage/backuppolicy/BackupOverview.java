package dev.vt.control.storage.backuppolicy;

import dev.vt.control.cluster.config.section.BackupSection;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.TokenBinding;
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
    public List<BackupStatus> visibleTo(Caller caller) {
        boolean hasStore = hasStore();
        Instant now = clock.instant();
        return adapters.stream()
                .filter(adapter -> caller.scopes().contains(adapter.kind().scope("read")))
                .flatMap(adapter -> adapter.all().stream())
                .filter(subject -> mayRead(caller, subject))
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

    private static boolean mayRead(Caller caller, BackupSubject subject) {
        String scope = subject.kind().scope("read");
        String orgId = subject.owner().orgId();
        if (orgId == null) {
            return caller.mayOperate(scope);
        }
        TokenBinding binding = caller.binding();
        return caller.mayInOrg(orgId, scope)
                && (binding == null || binding.place(subject.owner()) == TokenBinding.Place.INSIDE);
    }
}
