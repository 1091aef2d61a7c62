package dev.vt.cli.quota;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt quotas} and {@code vt usage}. */
public final class QuotaCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.ACCESS)
                .addParent("quotas", "Show and set the resource limits of an org", QuotaCli::addQuotasCommands);
        commands.in(HelpGroup.ACCESS)
                .addParent("usage", "Show the resource usage of an org", QuotaCli::addUsageCommands);
    }

    private static void addQuotasCommands(CommandSet quotas) {
        quotas.add("show", QuotaCommands.Show::new);
        quotas.add("set", QuotaCommands.SetLimits::new)
                .example("Limit the number of instances", "vt quotas set max_instances=20 --org acme");
    }

    private static void addUsageCommands(CommandSet usage) {
        usage.add("show", QuotaCommands.Usage::new);
    }
}
