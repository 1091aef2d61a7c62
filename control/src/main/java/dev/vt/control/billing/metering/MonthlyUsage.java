package dev.vt.control.billing.metering;

import dev.vt.control.framework.json.Schema;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reservations of one month.
 *
 * @param until the end of the month, or the present if that is earlier
 * @param closed whether the log has passed the end of the month
 */
public record MonthlyUsage(YearMonth month, Instant until, boolean closed, List<Item> items) {
    /** A resource with the name that it had at the end of the month. */
    @Schema.Ref("BilledResource")
    public record Named(String id, String name) {}

    /**
     * One meter of one resource.
     *
     * @param resource an environment, a site, or a volume that belongs to no environment
     * @param forecast the quantity at the end of the month if nothing changes
     */
    public record Item(
            Named org, @Nullable Named project, Named resource, Meter meter, Quantity quantity, Quantity forecast) {}

    public MonthlyUsage inProject(String projectId) {
        return new MonthlyUsage(
                month,
                until,
                closed,
                items.stream()
                        .filter(item ->
                                item.project() != null && item.project().id().equals(projectId))
                        .toList());
    }
}
