package dev.vt.control.storage.storesetup;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.backup.recovery.Catalog;
import dev.vt.control.cluster.backupstore.MissingBackups;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.kernel.IoErrors;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the stores still hold the backups of volumes, VMs and sites. Each run checks the subjects that have a new backup or were not checked for
 * an hour, and at least one; a change in any makes all of them due. Runs on its reconciler thread only.
 */
final class StoreAudit implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(StoreAudit.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final Duration RECHECK = Duration.ofHours(1);
    private static final int MAX_PER_RUN = 200;

    private record Place(String store, String repository) {
        static Place of(Catalog.Backup backup) {
            return new Place(backup.store(), requireNonNull(backup.snapshot()).repository());
        }
    }

    /** @param snapshots empty if the repository exists, but only the nodes may read it */
    private record Listing(String location, OptionalInt snapshots) {}

    private final ServerContext context;
    private final BackupStores stores;
    private final Supplier<List<Catalog.Subject>> catalog;
    private final MissingBackups findings;

    /** By the id of each subject's newest backup. */
    private final Map<String, Instant> checkedAt = new HashMap<>();

    StoreAudit(ServerContext context, BackupStores stores, Supplier<List<Catalog.Subject>> catalog) {
        this.context = context;
        this.stores = stores;
        this.catalog = catalog;
        this.findings = new MissingBackups(context.state());
    }

    @Override
    public String name() {
        return "backup-store-audit";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("config.");
    }

    /** Thread-safe. */
    List<ActiveProblem> problems() {
        Instant oldest = context.clock().instant().minus(ActiveProblem.FAILURE_SHOWN_FOR);
        return findings.lastLoss().stream()
                .filter(loss ->
                        loss.noticedAt().isAfter(oldest) && stores.names().contains(loss.store()))
                .map(loss -> ActiveProblem.error(
                        "backup_store_lost_content",
                        Subject.CLUSTER,
                        "backups have disappeared from the store " + loss.store(),
                        "noticed at " + loss.noticedAt().truncatedTo(ChronoUnit.SECONDS)
                                + "; check that it is mounted and that nothing else deletes from it",
                        "vt backups status"))
                .toList();
    }

    @Override
    public ReconcileReport reconcile() {
        if (stores.first().isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        Instant now = context.clock().instant();
        List<Catalog.Subject> subjects = catalog.get();
        List<Catalog.Subject> due = due(subjects, now);
        List<String> problems = new ArrayList<>();
        Map<Place, Listing> listings = new HashMap<>();
        byPlace(due).keySet().stream()
                .collect(Collectors.groupingBy(Place::store))
                .forEach((store, places) -> {
                    try {
                        list(store, places, listings);
                    } catch (IOException e) {
                        // Nothing is known about an unreachable store, and its failing backups are reported.
                        problems.add(store + ": " + IoErrors.describe(e));
                    }
                });
        Set<String> absent = absent(subjects, listings);
        if (!absent.isEmpty()) {
            // Retention may have deleted a backup during the listing.
            absent.retainAll(absent(catalog.get(), listings));
        }
        int changed = 0;
        for (Catalog.Subject subject : due) {
            changed += update(subject, listings, absent, now) ? 1 : 0;
        }
        if (changed > 0) {
            checkedAt.replaceAll((_, time) -> time.minus(RECHECK));
        }
        due.forEach(subject -> checkedAt.put(newest(subject), now));
        return new ReconcileReport(due.size(), changed, problems);
    }

    private List<Catalog.Subject> due(List<Catalog.Subject> subjects, Instant now) {
        checkedAt.keySet().retainAll(subjects.stream().map(StoreAudit::newest).collect(Collectors.toSet()));
        Function<Catalog.Subject, Instant> checked = subject -> checkedAt.getOrDefault(newest(subject), Instant.EPOCH);
        long overdue = subjects.stream()
                .filter(subject -> !checked.apply(subject).isAfter(now.minus(RECHECK)))
                .count();
        return subjects.stream()
                .sorted(Comparator.comparing(checked))
                .limit(Math.min(overdue + 1, MAX_PER_RUN))
                .toList();
    }

    private static String newest(Catalog.Subject subject) {
        return subject.backups().getFirst().id();
    }

    private static Map<Place, List<Catalog.Backup>> byPlace(List<Catalog.Subject> subjects) {
        return subjects.stream()
                .flatMap(subject -> subject.backups().stream())
                .collect(Collectors.groupingBy(Place::of));
    }

    private void list(String name, List<Place> places, Map<Place, Listing> listings) throws IOException {
        Optional<BackupStore> store = stores.open(name);
        if (store.isEmpty()) {
            return;
        }
        try (ObjectStore objects = ObjectStore.of(store.get(), context.clock())) {
            for (Place place : places) {
                listings.put(
                        place, new Listing(store.get().location() + "/" + place.repository(), count(objects, place)));
            }
        }
    }

    private static OptionalInt count(ObjectStore objects, Place place) throws IOException {
        try {
            return OptionalInt.of(
                    objects.list(place.repository() + "/snapshots/").size());
        } catch (IOException e) {
            if (e.getCause() instanceof AccessDeniedException) {
                return OptionalInt.empty();
            }
            throw e;
        }
    }

    /** restic stores one object per snapshot. If a repository has too few, it was emptied, and has only the newest. */
    private static Set<String> absent(List<Catalog.Subject> subjects, Map<Place, Listing> listings) {
        Set<String> absent = new HashSet<>();
        Map<Place, List<Catalog.Backup>> recorded = byPlace(subjects);
        listings.forEach((place, listing) -> recorded.getOrDefault(place, List.of()).stream()
                .sorted(Comparator.comparing((Catalog.Backup backup) -> Instant.parse(backup.takenAt()))
                        .reversed())
                .skip(listing.snapshots().orElse(Integer.MAX_VALUE))
                .forEach(backup -> absent.add(backup.id())));
        return absent;
    }

    /** Returns whether other backups are missing than before. */
    private boolean update(Catalog.Subject subject, Map<Place, Listing> listings, Set<String> absent, Instant now) {
        MissingBackups.Content before = findings.of(subject.id());
        Set<String> seen = new TreeSet<>(before.seen());
        List<Catalog.Backup> missing = new ArrayList<>();
        for (Catalog.Backup backup : subject.backups()) {
            Listing listing = listings.get(Place.of(backup));
            if (listing != null && listing.snapshots().orElse(1) > 0) {
                seen.add(listing.location());
            }
            // A repository that no server has ever seen may be in a directory that only the nodes share.
            if (listing == null || listing.snapshots().isEmpty()
                    ? before.missing().contains(backup.id())
                    : seen.contains(listing.location()) && absent.contains(backup.id())) {
                missing.add(backup);
            }
        }
        List<String> ids = missing.stream().map(Catalog.Backup::id).toList();
        MissingBackups.Content content = new MissingBackups.Content(
                List.copyOf(seen),
                ids,
                ids.contains(newest(subject)) ? requireNonNullElse(before.unprotectedSince(), now) : null);
        Optional<String> losingStore = missing.stream()
                .filter(backup -> !before.missing().contains(backup.id()))
                .map(Catalog.Backup::store)
                .findFirst();
        losingStore.ifPresent(store ->
                log.error("backups are missing store={} subject={} count={}", store, subject.id(), ids.size()));
        if (!seen.isEmpty()) {
            context.system()
                    .asSystem(name(), draft -> findings.record(draft, subject.id(), content, losingStore.orElse(null)));
        }
        return !ids.equals(before.missing());
    }
}
