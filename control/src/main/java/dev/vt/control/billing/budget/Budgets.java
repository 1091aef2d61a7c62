package dev.vt.control.billing.budget;

import dev.vt.control.apps.project.Projects;
import dev.vt.control.billing.metering.Metering;
import dev.vt.control.billing.metering.MonthlyUsage;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.billing.price.PriceList;
import dev.vt.control.billing.price.PriceLists;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.org.Orgs;
import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads budgets and compares them with the current month's charges. Thread-safe. */
final class Budgets {
    /** Problems are read every few seconds, which is too often to sum a month. */
    private static final Duration MAX_USAGE_AGE = Duration.ofMinutes(1);

    private record Stored(String orgId, @Nullable String projectId, String amount, String currency) {}

    private final ServerContext context;
    private final Metering metering;
    private final PriceLists prices;
    private final Map<String, MonthlyUsage> recentUsage = new ConcurrentHashMap<>();

    Budgets(ServerContext context, Metering metering, PriceLists prices) {
        this.context = context;
        this.metering = metering;
        this.prices = prices;
    }

    /** @param id that of an org or a project */
    Optional<Budget> find(String id) {
        return select("id = ?", id).stream().findFirst();
    }

    List<BudgetStatus> inOrg(OrgScope org) {
        YearMonth month = Months.of(context.clock().instant());
        MonthlyUsage usage = metering.usage(month, org.orgId());
        PriceList list = prices.of(month).orElse(null);
        return select("org_id = ?", org.orgId()).stream()
                .map(budget -> BudgetStatus.of(budget, usage, list))
                .toList();
    }

    List<ActiveProblem> problems(Predicate<Owner> visible) {
        Instant now = context.clock().instant();
        YearMonth month = Months.of(now);
        recentUsage
                .values()
                .removeIf(usage -> !usage.month().equals(month)
                        || usage.until().plus(MAX_USAGE_AGE).isBefore(now));
        PriceList list = prices.of(month).orElse(null);
        return select("true").stream()
                .filter(budget -> visible.test(budget.owner()))
                .map(budget -> BudgetStatus.of(
                        budget, recentUsage.computeIfAbsent(budget.orgId(), org -> metering.usage(month, org)), list))
                .flatMap(status -> status.problem().stream())
                .toList();
    }

    private List<Budget> select(String condition, Object... arguments) {
        List<Stored> rows = context.state()
                .read(handle -> handle.select("SELECT * FROM budgets WHERE " + condition + " ORDER BY id", arguments)
                        .map((row, _) -> new Stored(
                                row.getString("org_id"),
                                row.getString("project_id"),
                                row.getString("amount"),
                                row.getString("currency")))
                        .list());
        return rows.stream()
                .map(row -> new Budget(row.orgId(), row.projectId(), name(row), row.amount(), row.currency()))
                .toList();
    }

    private String name(Stored row) {
        String orgId = row.orgId();
        return row.projectId() == null
                ? context.state()
                        .read(handle -> Orgs.namesById(handle, List.of(orgId)))
                        .getOrDefault(orgId, orgId)
                : new Projects(context.state())
                        .find(new OrgScope(orgId), row.projectId())
                        .orElseThrow()
                        .name();
    }
}
