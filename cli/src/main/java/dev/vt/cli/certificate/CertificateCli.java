package dev.vt.cli.certificate;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt certs}. */
public final class CertificateCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.NETWORKING)
                .add("certs", CertCommands.ListAll::new)
                .summary("List and manage the TLS certificates of HTTP routes")
                .subcommands(CertificateCli::addCertsCommands);
    }

    private static void addCertsCommands(CommandSet certs) {
        certs.add("list", CertCommands.ListAll::new);
        certs.add("describe", CertCommands.Describe::new)
                .example("Show the DNS records that a hostname needs", "vt certs describe shop.example.com --env prod");
        certs.add("renew", CertChanges.Renew::new);
        certs.add("upload", CertChanges.Upload::new)
                .example(
                        "Serve your own certificate",
                        "vt certs upload shop.example.com --cert fullchain.pem --key privkey.pem --env prod");
        certs.add("manage", CertChanges.Manage::new);
        certs.add("ca", CertCommands.Ca::new);
        certs.add("wildcard", WildcardCommands.Show::new)
                .summary("Manage the cluster's one certificate for all names below the app domain")
                .subcommands(CertificateCli::addWildcardCommands);
    }

    private static void addWildcardCommands(CommandSet wildcard) {
        wildcard.add("show", WildcardCommands.Show::new);
        wildcard.add("manage", WildcardCommands.Manage::new)
                .example("Order it, and print the DNS record to add", "vt certs wildcard manage");
        wildcard.add("renew", WildcardCommands.Renew::new);
        wildcard.add("upload", WildcardCommands.Upload::new)
                .example("Serve your own", "vt certs wildcard upload --cert fullchain.pem --key privkey.pem");
        wildcard.add("delete", WildcardCommands.Delete::new);
    }
}
