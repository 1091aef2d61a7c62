package dev.vt.cli.quota;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;

/** Registers {@code vt orgs quotas} and {@code vt orgs usage}. */
public final class QuotaCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "orgs",
                orgs -> orgs.addParent(
                        "quotas", "Show and set the resource limits of an org", QuotaCli::addQuotasCommands));
        commands.movedTo("orgs quotas", "quotas");
        commands.extend(
                "orgs",
                orgs -> orgs.addParent("usage", "Show the resource usage of an org", QuotaCli::addUsageCommands));
        commands.movedTo("orgs usage", "usage");
    }

    private static void addQuotasCommands(CommandSet quotas) {
        quotas.add("show", QuotaCommands.Show::new);
        quotas.add("set", QuotaCommands.SetLimits::new)
                .example("Limit the number of instances", "vt orgs quotas set max_instances=20 --org acme");
    }

    private static void addUsageCommands(CommandSet usage) {
        usage.add("show", QuotaCommands.Usage::new);
    }
}
