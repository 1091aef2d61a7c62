package dev.vt.cli.process;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt scale}, {@code vt restart} and {@code vt processes}. */
public final class ProcessCli implements ResourceProvider {
    public static final ResourceType PROCESS = ResourceType.inEnv(
                    "process",
                    Column.of("PROCESS", "process_type"),
                    Column.of("WANTED", "wanted"),
                    Column.of("READY", "ready"),
                    Column.of("OLD", "old"),
                    Column.of("RELEASE", "release_id"),
                    Column.of("REASON", "reason_code"))
            .namedBy(doc -> List.of(doc.str("process_type")));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(PROCESS);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.DEPLOY)
                .add("scale", ScaleCommand::new)
                .example("Run three web instances and one worker", "vt scale web=3 worker=1 --env prod --wait")
                .example("Show the load and the recent changes of autoscaling", "vt scale --env prod");
        commands.in(HelpGroup.DEPLOY)
                .add("restart", RestartCommand::new)
                .example("Restart the web instances", "vt restart --env prod --process web --wait");
        commands.in(HelpGroup.INSPECT)
                .addParent(
                        "processes",
                        "Show process types with their desired and ready instance counts",
                        ProcessCli::addProcessesCommands)
                .alias("process");
    }

    private static void addProcessesCommands(CommandSet processes) {
        processes.add("list", () -> new ListCommand(PROCESS)).summary("List process types");
        processes.add("describe", () -> new DescribeCommand(PROCESS)).summary("Show the details of a process type");
    }
}
