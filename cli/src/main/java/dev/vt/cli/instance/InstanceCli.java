package dev.vt.cli.instance;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import dev.vt.cli.rollout.SleepText;
import java.util.List;

/** Registers {@code vt instances}. */
public final class InstanceCli implements ResourceProvider {
    public static final ResourceType INSTANCE = ResourceType.inEnv(
                    "instance",
                    Column.of("ID", "id"),
                    Column.of("PROCESS", "process_type"),
                    Column.of("NODE", "node_id"),
                    Column.optional("REGION", "region"),
                    Column.of("DESIRED", "desired.state"),
                    new Column("STATUS", SleepText::status),
                    Column.of("REASON", "reason_code"),
                    Column.of("ADDRESS", "overlay_ipv6"),
                    Column.of("RESTARTS", "restart_count"))
            .unnamed()
            .sortedBy("process_type");

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(INSTANCE);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.INSPECT)
                .addParent(
                        "instances",
                        "List, diagnose and restart the microVMs of an environment",
                        InstanceCli::addInstancesCommands)
                .alias("instance");
    }

    private static void addInstancesCommands(CommandSet instances) {
        instances
                .add("list", () -> new ListCommand.ByStatus(INSTANCE))
                .summary("List instances, including stopped ones")
                .example("List the ready instances", "vt instances list --env prod --status ready");
        instances.add("describe", () -> new DescribeCommand(INSTANCE));
        instances.add("restart", InstanceCommands.Restart::new);
        instances
                .add("diagnose", InstanceCommands.Diagnose::new)
                .example(
                        "Find out why an instance is not ready",
                        "vt instances diagnose inst_01k9ejze95es8r65rzyjka792g");
    }
}
