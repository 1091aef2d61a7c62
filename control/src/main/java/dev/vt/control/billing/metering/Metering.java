package dev.vt.control.billing.metering;

import dev.vt.control.billing.metering.MonthlyUsage.Item;
import dev.vt.control.billing.metering.MonthlyUsage.Named;
import dev.vt.control.cluster.store.ControlStore;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.Views;
import dev.vt.eventlog.apply.LogHead;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sums the charged intervals of a month. Thread-safe. */
public final class Metering {
    private static final String USAGE =
            """
            WITH usage AS (
              SELECT org_id, project_id, app_id, subject_id, meter,
                sum(amount::numeric * (least(end_us, :until) - greatest(start_us, :start))) AS used,
                sum(amount::numeric * (least(end_us, :end) - greatest(start_us, :start))) AS forecast
              FROM metered_intervals
              WHERE (:org = '' OR org_id = :org) AND start_us < :until AND end_us > :start AND end_us > start_us
              GROUP BY org_id, project_id, app_id, subject_id, meter)
            SELECT *, %s AS org_name, %s AS project_name, concat_ws('/', %s, %s) AS subject_name FROM usage
            ORDER BY org_name, org_id, project_name, project_id, subject_name, subject_id, meter""".formatted(nameOf("org_id"), nameOf("project_id"), nameOf("app_id"), nameOf("subject_id"));

    private final ControlStore store;
    private final Clock clock;

    public Metering(ControlStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    public static Projection projection() {
        return new MeteringProjection();
    }

    /**
     * @param orgId null for all orgs, including deleted ones
     * @throws ProblemException {@code read_wait_timeout} while the view is far behind the log
     */
    public MonthlyUsage usage(YearMonth month, @Nullable String orgId) {
        LogHead head = store.read(LogHead::read);
        Instant end = Months.end(month);
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        boolean closed = !head.occurredAt().isBefore(end);
        Instant until = closed || now.isAfter(end) ? end : now;
        List<Item> items = store.store()
                .views()
                .readAtLeast(
                        head.eventId(),
                        List.of(MeteringProjection.NAME),
                        Views.READ_WAIT,
                        handle -> handle.createQuery(USAGE)
                                .bind("org", Objects.requireNonNullElse(orgId, ""))
                                .bind("start", Ledger.micros(Months.start(month)))
                                .bind("until", Ledger.micros(until))
                                .bind("end", Ledger.micros(end))
                                .map((row, context) -> item(row, month))
                                .list());
        return new MonthlyUsage(month, until, closed, items);
    }

    private static String nameOf(String column) {
        return "coalesce((SELECT name FROM metered_names WHERE id = %1$s AND start_us < :end ORDER BY start_us DESC LIMIT 1), %1$s)"
                .formatted(column);
    }

    private static Item item(ResultSet row, YearMonth month) throws SQLException {
        Meter meter = JsonColumns.constant(row, "meter", Meter.class);
        return new Item(
                named(row, "org"),
                row.getString("project_id") == null ? null : named(row, "project"),
                named(row, "subject"),
                meter,
                Quantity.of(meter, row.getBigDecimal("used"), month),
                Quantity.of(meter, row.getBigDecimal("forecast"), month));
    }

    private static Named named(ResultSet row, String prefix) throws SQLException {
        return new Named(row.getString(prefix + "_id"), row.getString(prefix + "_name"));
    }
}
