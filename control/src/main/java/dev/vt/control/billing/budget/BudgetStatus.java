package dev.vt.control.billing.budget;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.billing.metering.MonthlyUsage;
import dev.vt.control.billing.price.PriceList;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A budget and the charges of the current month. */
@Ref("BudgetStatus")
record BudgetStatus(
        @JsonUnwrapped Budget budget,
        State state,

        @Doc("Absent if the currency has changed.") @Nullable
        String spent,

        @Doc("The charges at the end of the month if nothing changes.") @Nullable
        String forecast) {

    private static final BigDecimal WARNING_SHARE = new BigDecimal("0.8");

    enum State {
        OK,
        NEARLY_SPENT,
        SPENT,
        CURRENCY_CHANGED
    }

    static BudgetStatus of(Budget budget, MonthlyUsage ofOrg, @Nullable PriceList prices) {
        if (prices == null || !prices.currency().equals(budget.currency())) {
            return new BudgetStatus(budget, State.CURRENCY_CHANGED, null, null);
        }
        MonthlyUsage usage = budget.projectId() == null ? ofOrg : ofOrg.inProject(budget.projectId());
        BigDecimal spent = prices.total(usage.items(), MonthlyUsage.Item::quantity);
        BigDecimal forecast = prices.total(usage.items(), MonthlyUsage.Item::forecast);
        return new BudgetStatus(
                budget, state(spent, new BigDecimal(budget.amount())), spent.toPlainString(), forecast.toPlainString());
    }

    private static State state(BigDecimal spent, BigDecimal amount) {
        if (spent.compareTo(amount) >= 0) {
            return State.SPENT;
        }
        return spent.compareTo(amount.multiply(WARNING_SHARE)) >= 0 ? State.NEARLY_SPENT : State.OK;
    }

    /** The text has no amounts, because members without {@code billing:read} can read alerts. */
    Optional<ActiveProblem> problem() {
        String projectId = budget.projectId();
        Subject subject = new Subject(
                Subject.Kind.BUDGET,
                Objects.requireNonNullElse(projectId, budget.orgId()),
                budget.name(),
                budget.owner());
        String owner = (projectId == null ? "org " : "project ") + budget.name();
        String flag = projectId == null ? "" : " --project " + budget.name();
        String review = "vt billing statement" + flag;
        return switch (state) {
            case OK -> Optional.empty();
            case NEARLY_SPENT ->
                Optional.of(ActiveProblem.warning(
                        "budget_nearly_spent", subject, owner + " has spent 80% of its monthly budget", null, review));
            case SPENT ->
                Optional.of(ActiveProblem.error(
                        "budget_spent",
                        subject,
                        owner + " has spent its monthly budget",
                        "its workloads keep running and are still charged",
                        review));
            case CURRENCY_CHANGED ->
                Optional.of(ActiveProblem.warning(
                        "budget_currency_changed",
                        subject,
                        "the budget of " + owner + " is not checked",
                        "prices are no longer in " + budget.currency(),
                        "vt billing budgets set AMOUNT" + flag));
        };
    }
}
