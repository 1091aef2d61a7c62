package dev.vt.eventlog.store;

import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.Projection.ViewTable;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.ViewWrites;
import dev.vt.eventlog.apply.LogHead;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays the log into a scratch schema and compares the result with the live views. It runs in one transaction that is
 * rolled back, so appends continue and nothing is left behind. The hash chain is checked first, and only an intact log
 * is replayed.
 */
final class Verifier {
    private static final Logger log = LoggerFactory.getLogger(Verifier.class);
    private static final String SCRATCH = "verify_scratch";
    private static final int SHOWN_ROWS = 3;

    private final Database database;
    private final EventSchemas schemas;
    private final ProjectionSet projections;

    Verifier(Database database, EventSchemas schemas, ProjectionSet projections) {
        this.database = database;
        this.schemas = schemas;
        this.projections = projections;
    }

    Verification verify() {
        return verify(SCRATCH);
    }

    /** @param scratch any schema but {@link #SCRATCH} must already have the empty tables of all views */
    Verification verify(String scratch) {
        return run(scratch, false);
    }

    /** Like {@link #verify}, but accepts core views that a {@link ShortReplay} reproduces, and then compares no derived view. */
    Verification verifyRestored() {
        return run(SCRATCH, true);
    }

    private Verification run(String scratch, boolean mayOmit) {
        try (Handle handle = database.connect(scratch)) {
            return ViewWrites.withPreciseErrors(
                    handle,
                    () -> handle.inTransaction(TransactionIsolationLevel.REPEATABLE_READ, tx -> {
                        Database.holdViews(tx);
                        Verification result = check(tx, scratch, mayOmit);
                        tx.rollback();
                        return result;
                    }));
        }
    }

    /**
     * Like {@link #verifyRestored}, but within the caller's transaction, including its uncommitted writes. Leaves no changes of
     * its own.
     */
    Verification verifyWithin(Handle tx) {
        tx.execute("SET LOCAL search_path TO " + SCRATCH);
        Verification result = check(tx, SCRATCH, true);
        tx.execute("DROP SCHEMA " + SCRATCH + " CASCADE");
        return result;
    }

    private Verification check(Handle tx, String scratch, boolean mayOmit) {
        LogHead head = LogHead.read(tx);
        List<String> differences = new ArrayList<>();
        ChainCheck.run(tx, head, differences);
        if (!differences.isEmpty()) {
            // Do not replay a log that was tampered with; its events may not even parse.
            return new Verification(head.eventId(), head.chainHash(), new TreeMap<>(), false, differences);
        }
        Optional<ShortReplay> events = mayOmit && ShortReplay.isLong(tx)
                ? ShortReplay.upTo(tx, projections.core(), head.eventId())
                : Optional.empty();
        if (events.isPresent()) {
            tx.savepoint("short_replay");
            try {
                Verification result = compare(tx, scratch, head, events.get(), List.of());
                if (result.ok()) {
                    return result;
                }
                log.warn("the views differ without obsolete events, replaying every event");
            } catch (ApplyHaltedException e) {
                log.warn("cannot omit obsolete events, replaying every event", e);
            }
            tx.rollbackToSavepoint("short_replay");
        }
        return compare(tx, scratch, head, EventCopy::page, projections.derived());
    }

    private Verification compare(
            Handle tx, String scratch, LogHead head, Replay.Pages events, List<Projection> derived) {
        List<String> differences = new ArrayList<>();
        boolean createsTables = scratch.equals(SCRATCH);
        if (createsTables) {
            tx.execute("CREATE SCHEMA " + SCRATCH);
            Replay.createTables(tx, projections.core());
        }
        new Replay(schemas, projections.core()).run(tx, 0, head.eventId(), Long.MAX_VALUE, events);
        List<Projection> comparable = new ArrayList<>(projections.core());
        for (Projection projection : derived) {
            long reached = tx.createQuery("SELECT last_event_id FROM log.checkpoints WHERE projection = ?")
                    .bind(0, projection.name())
                    .mapTo(Long.class)
                    .one();
            // A lagging view has read core rows of another time and cannot be compared. The caller should wait for it
            // first.
            if (reached == head.eventId()) {
                if (createsTables) {
                    Replay.createTables(tx, List.of(projection));
                }
                new Replay(schemas, List.of(projection)).run(tx, 0, reached);
                comparable.add(projection);
            }
        }
        Function<ViewTable, String> liveDigest = ViewDigest.ofTablesIn(tx, Database.LIVE);
        Function<ViewTable, String> replayedDigest = ViewDigest.ofTablesIn(tx, scratch);
        SortedMap<String, String> digests = new TreeMap<>();
        for (Projection projection : comparable) {
            for (ViewTable table : projection.tables()) {
                String live = liveDigest.apply(table);
                digests.put(table.name(), live);
                if (!live.equals(replayedDigest.apply(table))) {
                    differences.add("view " + table.name() + " of " + projection.name() + " does not match the log: "
                            + rows(tx, Database.LIVE, scratch, table) + " only live, "
                            + rows(tx, scratch, Database.LIVE, table) + " only replayed");
                }
            }
        }
        return new Verification(head.eventId(), head.chainHash(), digests, true, differences);
    }

    private static List<String> rows(Handle tx, String in, String notIn, ViewTable table) {
        String rows = "SELECT row_to_json(t)::text FROM %s." + table.name() + " AS t";
        return tx.createQuery(
                        rows.formatted(in) + " EXCEPT " + rows.formatted(notIn) + " ORDER BY 1 LIMIT " + SHOWN_ROWS)
                .mapTo(String.class)
                .list();
    }
}
