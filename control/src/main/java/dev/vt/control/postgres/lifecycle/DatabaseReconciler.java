package dev.vt.control.postgres.lifecycle;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.postgres.database.Database;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each database a {@link Worker}, schedules drills, and deletes expired backups. Runs on its reconciler thread only. */
public final class DatabaseReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(DatabaseReconciler.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);
    private static final Duration PURGE_EVERY = Duration.ofMinutes(10);

    private final Services services;
    private final BaseBackups baseBackups;
    private final Provisioning provisioning;
    private final Lane purges;
    private final Map<String, Worker> workers = new HashMap<>();
    private OptionalLong term = OptionalLong.empty();

    public DatabaseReconciler(Services services, MajorUpgrade.Handover handover) {
        this.provisioning = new Provisioning(services, new MajorUpgrade(services, handover));
        this.services = services;
        this.baseBackups = new BaseBackups(services);
        this.purges = new Lane("database-purge", services.context().clock());
    }

    @Override
    public String name() {
        return "databases";
    }

    @Override
    public Duration period() {
        return workers.isEmpty() ? IDLE_PERIOD : PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("database.") || eventType.startsWith("config.");
    }

    @Override
    public ReconcileReport reconcile() {
        OptionalLong epoch = services.context().leadership().epoch();
        if (epoch.isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        if (term.isEmpty()) {
            services.archives().clean();
        }
        if (!epoch.equals(term)) {
            // Another leader may have changed what the workers remember.
            workers.clear();
            term = epoch;
        }
        List<Database> all = services.databases().live();
        workers.keySet().retainAll(all.stream().map(Database::id).collect(Collectors.toSet()));
        all.forEach(database -> workers.computeIfAbsent(
                        database.id(), _ -> new Worker(services, baseBackups, provisioning, database, epoch))
                .offer(database));
        if (!services.archives().stores().allowWrites()) {
            return ReconcileReport.of(all.size(), 0);
        }
        new Drills(services).schedule(all);
        List<Database> deleted = services.databases().deletedWithBackups();
        if (!deleted.isEmpty()) {
            purges.offer(0, () -> purge(deleted));
        }
        return ReconcileReport.of(all.size(), 0);
    }

    private Duration purge(List<Database> deleted) {
        for (Database database : deleted) {
            try {
                new Removal(services).purge(database);
            } catch (IOException e) {
                log.warn("cannot delete the backups of a deleted database database={}", database.id(), e);
            }
        }
        return PURGE_EVERY;
    }
}
