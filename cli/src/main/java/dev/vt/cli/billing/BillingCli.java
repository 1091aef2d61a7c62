package dev.vt.cli.billing;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt billing}. */
public final class BillingCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.ORGANIZE)
                .addParent(
                        "billing",
                        "Show monthly statements, and set prices and budgets",
                        BillingCli::addBillingCommands);
    }

    private static void addBillingCommands(CommandSet billing) {
        billing.add("statement", StatementCommand::new)
                .example("Show this month's charges of one project", "vt billing statement --project shop")
                .example("Export a month for all orgs", "vt billing statement --cluster --month 2030-01 --csv");
        billing.addParent("prices", "List and set the cluster's prices", prices -> {
            prices.add("list", PriceCommands.ListPrices::new);
            prices.add("set", PriceCommands.SetPrices::new)
                    .example(
                            "Set the first prices",
                            "vt billing prices set cpu=8 memory=4 volume=0.10 ipv4=2 --currency EUR");
        });
        billing.addParent("budgets", "List and set monthly budgets", budgets -> {
            budgets.add("list", BudgetCommands.ListBudgets::new);
            budgets.add("set", BudgetCommands.SetBudget::new)
                    .example("Set the budget of a project", "vt billing budgets set 200 --project shop");
            budgets.add("unset", BudgetCommands.UnsetBudget::new);
        });
    }
}
