package dev.vt.cli.billing;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt billing budgets}. */
final class BudgetCommands {
    private record Budget(
            String projectId,
            String name,
            String amount,
            String currency,
            String state,
            String spent,
            String forecast) {}

    private BudgetCommands() {}

    @Command(name = "list", description = "List the budgets of the org and its projects, with this month's charges")
    static final class ListBudgets extends VtCommand {
        @Override
        protected int run(Session session) {
            String project = session.target().filter("project");
            List<Doc> items =
                    session
                            .api()
                            .get(session.target().orgPath() + "/budgets", "listing budgets")
                            .get("items")
                            .items()
                            .stream()
                            .filter(item -> project.isEmpty()
                                    || item.as(Budget.class).projectId().equals(project))
                            .toList();
            session.printList("budget", items, Budget.class, budgets -> {
                Table table = new Table("FOR", "BUDGET", "SPENT", "FORECAST", "STATE");
                for (Budget budget : budgets) {
                    table.row(
                            (budget.projectId().isEmpty() ? "org " : "project ") + budget.name(),
                            budget.amount() + " " + budget.currency(),
                            budget.spent(),
                            budget.forecast(),
                            budget.state());
                }
                table.print(session.out(), 0);
            });
            return 0;
        }
    }

    @Command(name = "set", description = "Set the monthly budget of the org, or of one project with --project")
    @SuppressWarnings("NullAway.Init")
    static final class SetBudget extends VtCommand {
        private record Response(Budget resource) {}

        @Parameters(
                paramLabel = "AMOUNT",
                description = "Amount in the currency of the prices; alerts are sent at 80 and 100 percent")
        private String amount;

        @Override
        protected int run(Session session) {
            Account account = Account.of(session);
            Doc response = session.change(
                    "PUT",
                    account.path() + "/budget",
                    Map.of("amount", amount),
                    "setting the budget of " + account.label());
            Budget budget = response.as(Response.class).resource();
            return Receipt.done(
                    session,
                    "set the budget of " + account.label() + " to " + budget.amount() + " " + budget.currency()
                            + " a month",
                    response,
                    new Receipt.Next("list", "vt billing budgets list"),
                    new Receipt.Next("channels", "vt alerts channels list"));
        }
    }

    @Command(name = "unset", description = "Remove the budget of the org, or of one project with --project")
    static final class UnsetBudget extends VtCommand {
        @Override
        protected int run(Session session) {
            Account account = Account.of(session);
            Doc response = session.change(
                    "DELETE", account.path() + "/budget", null, "removing the budget of " + account.label());
            return Receipt.done(session, "removed the budget of " + account.label(), response);
        }
    }
}
