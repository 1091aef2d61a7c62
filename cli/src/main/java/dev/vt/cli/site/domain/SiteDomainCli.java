package dev.vt.cli.site.domain;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;

/** Registers {@code vt sites domains}. */
public final class SiteDomainCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "sites",
                sites -> sites.addParent(
                        "domains",
                        "Manage the domains and certificates of an environment",
                        SiteDomainCli::addCommands));
    }

    private static void addCommands(CommandSet domains) {
        domains.add("add", DomainCommands.Add::new)
                .example(
                        "Move a site to its domain as soon as DNS is correct",
                        "vt sites domains add shop shop.example.com --primary --wait")
                .example("Redirect www to the primary domain", "vt sites domains add shop www.shop.example.com --wait");
        domains.add("list", DomainCommands.ListDomains::new);
        domains.add("check", DomainCommands.Check::new);
        domains.add("primary", DomainCommands.Primary::new);
        domains.add("remove", DomainCommands.Remove::new);
    }
}
