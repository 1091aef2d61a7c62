package dev.vt.cli.alert;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt alerts}. */
public final class AlertCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.INSPECT)
                .addParent(
                        "alerts",
                        "Show alerts, and send them to webhooks, Slack or e-mail",
                        AlertCli::addAlertsCommands)
                .alias("alert");
    }

    private static void addAlertsCommands(CommandSet alerts) {
        alerts.add("list", AlertCommands.ListAlerts::new)
                .example("List the open alerts about nodes, servers and VMs", "vt alerts list --cluster");
        alerts.add("describe", AlertCommands.Describe::new);
        alerts.addParent("channels", "Manage the destinations of alerts", AlertCli::addChannelsCommands);
    }

    private static void addChannelsCommands(CommandSet channels) {
        channels.add("list", ChannelCommands.ListChannels::new);
        channels.add("describe", ChannelCommands.Describe::new);
        channels.add("create", ChannelCommands.Create::new)
                .example(
                        "Send an org's alerts to Slack; vt asks for the URL",
                        "vt alerts channels create chat --type slack")
                .example(
                        "Send the cluster's errors by e-mail",
                        "vt alerts channels create ops --cluster --type email --min-severity error --to ops@example.com"
                                + " --from vt@example.com --smtp-host smtp.example.com --smtp-username vt");
        channels.add("update", ChannelCommands.Update::new)
                .example("Send only errors", "vt alerts channels update chat --min-severity error");
        channels.add("test", ChannelCommands.Test::new);
        channels.add("delete", ChannelCommands.Delete::new);
    }
}
