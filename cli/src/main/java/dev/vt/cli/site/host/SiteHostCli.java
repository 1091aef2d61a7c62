package dev.vt.cli.site.host;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;
import java.util.stream.Collectors;

/** Registers {@code vt sites hosts}. */
public final class SiteHostCli implements ResourceProvider {
    public static final ResourceType SITE_HOST = ResourceType.inOrg(
                    "site-host",
                    Column.of("ID", "id"),
                    Column.of("NAME", "name"),
                    Column.of("ADDRESS", "address"),
                    Column.of("STATUS", "status"),
                    new Column(
                            "FINDINGS",
                            host -> host.list("findings").stream()
                                    .map(finding -> finding.str("code"))
                                    .collect(Collectors.joining(" "))))
            .sortedBy("name");

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(SITE_HOST);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "sites",
                sites -> sites.addParent(
                        "hosts", "Manage the machines that run WordPress sites", SiteHostCli::addCommands));
        commands.movedTo("sites hosts", "site-hosts");
    }

    private static void addCommands(CommandSet hosts) {
        hosts.add("add", SiteHostCommands.Add::new)
                .example("Register a Debian or Ubuntu machine", "vt sites hosts add web1 --address 203.0.113.10")
                .example(
                        "Sign in as a user who may use sudo",
                        "vt sites hosts add web2 --address web2.example.com --user ubuntu");
        hosts.add("list", () -> new ListCommand(SITE_HOST));
        hosts.add("describe", () -> new DescribeCommand(SITE_HOST));
        hosts.renamed("get", "describe");
        hosts.add("update", SiteHostCommands.Update::new);
        hosts.add("check", SiteHostCommands.Check::new);
        hosts.add("provision", SiteHostCommands.Provision::new)
                .example("Install nginx, PHP and MariaDB", "vt sites hosts provision web1 --wait");
        hosts.add("recover", RecoverCommand::new)
                .example("Show how old the backups are", "vt sites hosts recover web1 --dry-run")
                .example("Restore the sites of web1 on web2", "vt sites hosts recover web1 --to web2 --wait");
        hosts.renamed("delete", "remove");
        hosts.add("remove", () -> new DeleteCommand(SITE_HOST))
                .summary("Forget a host that has no sites; the machine is not changed");
    }
}
