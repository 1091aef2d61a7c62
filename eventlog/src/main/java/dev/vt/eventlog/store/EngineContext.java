package dev.vt.eventlog.store;

import dev.vt.eventlog.ChangeListener;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.LogMetrics;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.apply.BatchApplier;
import org.jdbi.v3.core.Handle;

/** The facilities that a store provides to its {@link LogEngine}. Thread-safe, except for {@link #groups}. */
public final class EngineContext {
    private final Database database;
    private final ProjectionSet projections;
    private final BatchApplier applier;
    private final GroupApplier groups;
    private final HeadSignal head;
    private final LogMetrics metrics;
    private final ChangeListener changes;
    private final SnapshotSource snapshots;
    private final SnapshotInstaller installer;
    private final EarlyAcks earlyAcks;

    EngineContext(
            Database database,
            EventSchemas schemas,
            ProjectionSet projections,
            HeadSignal head,
            EventStore.Config config,
            EarlyAcks earlyAcks,
            Step.Probe probe) {
        this.earlyAcks = earlyAcks;
        this.database = database;
        this.projections = projections;
        this.applier = new BatchApplier(schemas, projections.core());
        this.groups = new GroupApplier(applier, head, config, probe);
        this.head = head;
        this.metrics = config.metrics();
        this.changes = config.changes();
        this.snapshots = new SnapshotSource(database, projections);
        this.installer = new SnapshotInstaller(database, schemas, projections, head, config.changes());
    }

    /** Checks batches on their callers' threads. */
    public BatchApplier applier() {
        return applier;
    }

    /** Returns the group applier, which only one thread may use. */
    public GroupApplier groups() {
        return groups;
    }

    /** Opens a dedicated connection to the live views. The caller must close it. */
    public Handle connect() {
        return database.connect(Database.LIVE);
    }

    /** Notifies readers and followers that events up to this one are committed. */
    public void raiseHead(long eventId) {
        head.raise(eventId);
    }

    /** Returns the change listener, for an engine that sees other servers write to the database. */
    ChangeListener changes() {
        return changes;
    }

    /** Returns the read barrier for an engine that acknowledges batches before it commits them. */
    public EarlyAcks earlyAcks() {
        return earlyAcks;
    }

    public LogMetrics metrics() {
        return metrics;
    }

    /**
     * Starts digesting the core views every {@code every} events, for an engine that replicates to other servers. Call
     * it before the first group, and close the result after the last.
     */
    public DigestTaker digestViews(long every) {
        DigestTaker taker = new DigestTaker(database, projections, every);
        groups.takeDigests(taker);
        return taker;
    }

    /** Returns the source of snapshots for servers that lag behind the log. */
    public SnapshotSource snapshots() {
        return snapshots;
    }

    /** Returns the receiving counterpart of {@link #snapshots}. */
    public SnapshotInstaller installer() {
        return installer;
    }

    /** Whether the failure is transient, so that the same transaction may succeed later. */
    public static boolean isTransient(RuntimeException failure) {
        return Failures.isTransient(failure);
    }
}
