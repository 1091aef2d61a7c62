package dev.vt.cli.task;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import java.util.List;

/** Registers {@code vt run} and {@code vt tasks}. */
public final class TaskCli implements ResourceProvider {
    public static final ResourceType TASK = ResourceType.inEnv("task").unnamed();

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(TASK);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.DEPLOY)
                .add("run", RunCommand::new)
                .example("Run a command and exit with its exit code", "vt run --env prod -- bin/migrate")
                .example(
                        "Start a scheduled process now, without waiting",
                        "vt run --env prod --process report --detach");
        commands.in(HelpGroup.DEPLOY)
                .addParent(
                        "tasks",
                        "Manage release commands, one-off commands and scheduled runs",
                        TaskCli::addTasksCommands);
    }

    private static void addTasksCommands(CommandSet tasks) {
        tasks.add("list", TaskCommands.ListTasks::new)
                .example("List failed tasks", "vt tasks list --env prod --status failed");
        tasks.add("describe", () -> new DescribeCommand(TASK)).summary("Show a task's result and events");
        tasks.add("logs", TaskCommands.Logs::new);
        tasks.add("cancel", TaskCommands.Cancel::new);
    }
}
