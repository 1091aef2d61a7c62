package dev.vt.control.billing.metering;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Writes the effects of one event to the metering tables. Used by the projection's thread. */
final class Ledger {
    /** The end of an interval that has not ended. */
    private static final long OPEN = Long.MAX_VALUE;

    static final List<String> DDL = List.of(
            """
            CREATE TABLE metered_reservations (
              id text COLLATE "C" NOT NULL,
              meter text COLLATE "C" NOT NULL,
              amount bigint NOT NULL,
              org_id text COLLATE "C" NOT NULL,
              project_id text COLLATE "C",
              app_id text COLLATE "C",
              subject_id text COLLATE "C" NOT NULL,
              group_id text COLLATE "C" NOT NULL,
              spec text COLLATE "C" NOT NULL,
              depends_on text COLLATE "C",
              first_event_id bigint NOT NULL,
              PRIMARY KEY (id, meter)
            )""",
            "CREATE INDEX ON metered_reservations (group_id)",
            "CREATE INDEX ON metered_reservations (depends_on)",
            "CREATE TABLE metered_pauses (id text COLLATE \"C\" PRIMARY KEY)",
            """
            CREATE TABLE metered_intervals (
              id text COLLATE "C" NOT NULL,
              meter text COLLATE "C" NOT NULL,
              amount bigint NOT NULL,
              org_id text COLLATE "C" NOT NULL,
              project_id text COLLATE "C",
              app_id text COLLATE "C",
              subject_id text COLLATE "C" NOT NULL,
              group_id text COLLATE "C" NOT NULL,
              first_event_id bigint NOT NULL,
              start_us bigint NOT NULL,
              end_us bigint NOT NULL,
              PRIMARY KEY (id, meter, first_event_id)
            )""",
            "CREATE INDEX ON metered_intervals (group_id, end_us)",
            "CREATE INDEX ON metered_intervals (org_id, end_us)",
            """
            CREATE TABLE metered_names (
              id text COLLATE "C" NOT NULL,
              start_us bigint NOT NULL,
              name text COLLATE "C" NOT NULL,
              PRIMARY KEY (id, start_us)
            )""");

    static final List<Projection.ViewTable> TABLES = List.of(
            new Projection.ViewTable("metered_reservations", List.of("id", "meter")),
            new Projection.ViewTable("metered_pauses", List.of("id")),
            new Projection.ViewTable("metered_intervals", List.of("id", "meter", "first_event_id")),
            new Projection.ViewTable("metered_names", List.of("id", "start_us")));

    private record Reservation(String id, String spec) {}

    private final StoredEvent event;
    private final Handle tx;
    private final ViewWrites writes;
    private final String id;
    private final long now;

    Ledger(StoredEvent event, Handle tx) {
        this.event = event;
        this.tx = tx;
        this.writes = ViewWrites.of(tx);
        this.id = event.aggregate().id();
        this.now = micros(event.occurredAt());
    }

    static long micros(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }

    void name(String name) {
        tx.execute(
                "INSERT INTO metered_names VALUES (?, ?, ?) ON CONFLICT (id, start_us) DO UPDATE SET name = excluded.name",
                id,
                now,
                name);
    }

    /** Moves everything that is dated after the event to its time. The charges up to that time do not change. */
    void rewind() {
        tx.execute("UPDATE metered_intervals SET start_us = ? WHERE start_us > ?", now, now);
        tx.execute("UPDATE metered_intervals SET end_us = ? WHERE end_us > ? AND end_us <> ?", now, now, OPEN);
        tx.execute("""
                DELETE FROM metered_names n WHERE start_us >= ?
                AND EXISTS (SELECT 1 FROM metered_names later WHERE later.id = n.id AND later.start_us > n.start_us)""", now);
        tx.execute("UPDATE metered_names SET start_us = ? WHERE start_us > ?", now, now);
    }

    void reserve(Meter meter, long amount) {
        reserve(Map.of(meter, amount), id, "", null);
    }

    /** @param group the reservations that replace each other in a rollout; see {@link Surge} */
    void reserve(Map<Meter, Long> amounts, String group, String spec, @Nullable String nodeId) {
        Owner owner = event.owner();
        if (owner.orgId() == null) {
            return;
        }
        String subject = Objects.requireNonNullElse(owner.envId(), id);
        new TreeMap<>(amounts)
                .forEach((meter, amount) -> writes.add(
                        "INSERT INTO metered_reservations VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id, meter) DO NOTHING",
                        id,
                        JsonColumns.text(meter),
                        amount,
                        owner.orgId(),
                        owner.projectId(),
                        owner.appId(),
                        subject,
                        group,
                        spec,
                        nodeId,
                        event.eventId()));
        settle(group);
    }

    /** Changes the amount of a reservation that is its own group. */
    void resize(long amount) {
        if (tx.execute("UPDATE metered_reservations SET amount = ? WHERE id = ? AND amount <> ?", amount, id, amount)
                > 0) {
            close(id);
            settle(id);
        }
    }

    void release() {
        for (String group : affectedGroups()) {
            writes.add("DELETE FROM metered_reservations WHERE id = ?", id);
            writes.add("DELETE FROM metered_pauses WHERE id = ?", id);
            settle(group);
        }
    }

    /** Makes a reservation follow the pauses of the event's aggregate. */
    void addDependent(String reservationId) {
        writes.add("UPDATE metered_reservations SET depends_on = ? WHERE id = ?", id, reservationId);
    }

    /** Stops or resumes the charges of the event's aggregate and of its dependents. */
    void setPaused(boolean paused) {
        String sql = paused
                ? "INSERT INTO metered_pauses VALUES (?) ON CONFLICT DO NOTHING"
                : "DELETE FROM metered_pauses WHERE id = ?";
        if (tx.execute(sql, id) > 0) {
            affectedGroups().forEach(this::settle);
        }
    }

    private List<String> affectedGroups() {
        return tx.select(
                        "SELECT DISTINCT group_id FROM metered_reservations WHERE id = ? OR depends_on = ? ORDER BY 1",
                        id,
                        id)
                .mapTo(String.class)
                .list();
    }

    /** Opens and closes intervals, so that exactly the charged reservations of a group have open ones. */
    private void settle(String group) {
        List<Reservation> active = tx.select("""
                        SELECT DISTINCT id, spec, first_event_id FROM metered_reservations r
                        WHERE group_id = ? AND NOT EXISTS (SELECT 1 FROM metered_pauses p WHERE p.id IN (r.id, r.depends_on))
                        ORDER BY first_event_id""", group)
                .map((row, context) -> new Reservation(row.getString("id"), row.getString("spec")))
                .list();
        Set<String> open = new TreeSet<>(
                tx.select("SELECT id FROM metered_intervals WHERE group_id = ? AND end_us = ?", group, OPEN)
                        .mapTo(String.class)
                        .list());
        long count = Surge.charged(active.stream().map(Reservation::spec).toList(), open.size());
        Set<String> charged =
                active.stream().limit(count).map(Reservation::id).collect(Collectors.toCollection(TreeSet::new));
        open.stream().filter(each -> !charged.contains(each)).forEach(this::close);
        charged.stream().filter(each -> !open.contains(each)).forEach(this::open);
    }

    private void open(String reservationId) {
        writes.add("""
                INSERT INTO metered_intervals
                SELECT id, meter, amount, org_id, project_id, app_id, subject_id, group_id, ?, ?, ?
                FROM metered_reservations WHERE id = ? ON CONFLICT DO NOTHING""", event.eventId(), now, OPEN, reservationId);
    }

    private void close(String reservationId) {
        writes.add("UPDATE metered_intervals SET end_us = ? WHERE id = ? AND end_us = ?", now, reservationId, OPEN);
    }
}
