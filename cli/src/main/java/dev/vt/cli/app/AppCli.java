package dev.vt.cli.app;

import dev.vt.cli.cascade.CascadingDeleteCommand;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListWithoutDatabasesCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import dev.vt.cli.resource.UpdateCommand;
import java.util.List;

/** Registers {@code vt apps}. */
public final class AppCli implements ResourceProvider {
    public static final ResourceType APP = ResourceType.inOrg(
                    "app",
                    Column.of("ID", "id"),
                    Column.of("NAME", "name"),
                    Column.of("PROJECT", "project_id"),
                    Column.time("CREATED", "created_at"))
            .ownedBy("project");

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(APP);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.ORGANIZE)
                .addParent("apps", "Manage apps, which have releases and environments", AppCli::addAppsCommands)
                .alias("app");
    }

    private static void addAppsCommands(CommandSet apps) {
        apps.add("list", () -> new ListWithoutDatabasesCommand(APP, ""));
        apps.add("describe", () -> new DescribeCommand(APP));
        apps.add("create", AppCreateCommand::new)
                .example("Create an app in a project", "vt apps create shop --project web");
        apps.add("update", () -> new UpdateCommand.Described(APP));
        apps.add("delete", () -> new CascadingDeleteCommand(APP))
                .example("Delete an app with its environments, routes and volumes", "vt apps delete shop --cascade");
    }
}
