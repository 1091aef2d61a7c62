package dev.vt.cli.deploy;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers the commands that plan, start, roll back and list deploys. */
public final class DeployCli implements ResourceProvider {
    public static final ResourceType DEPLOY = ResourceType.inEnv(
                    "deploy",
                    Column.of("ID", "id"),
                    Column.of("KIND", "kind"),
                    Column.of("RELEASE", "release_id"),
                    Column.of("STATUS", "status"),
                    Column.of("MESSAGE", "message"),
                    Column.time("CREATED", "created_at"))
            .unnamed();

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(DEPLOY, Approval.TYPE);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.DEPLOY)
                .add("deploy", DeployCommand::new)
                .example("Deploy vt.toml and wait for the rollout", "vt deploy --env prod --wait")
                .example("Deploy a different image", "vt deploy --env staging --image registry.example.com/shop:2")
                .example("Deploy an existing release without prompts", "vt deploy --env prod --release v12 --yes");
        commands.in(HelpGroup.DEPLOY)
                .add("apply", ApplyCommand::new)
                .example("Create or update the apps of a project", "vt apply vt-project.toml --wait")
                .example("Also delete what the file does not declare", "vt apply vt-project.toml --prune");
        commands.in(HelpGroup.DEPLOY)
                .add("plan", PlanCommand::new)
                .alias("diff")
                .example("Preview a deploy, including variable values", "vt plan --env prod --show-values")
                .example("Detect drift in a script", "vt plan --env prod --exit-code")
                .example("Detect drift in a whole project", "vt plan vt-project.toml --prune --exit-code");
        commands.in(HelpGroup.DEPLOY)
                .add("rollback", RollbackCommand::new)
                .example("Return to the previous release", "vt rollback --env prod --wait")
                .example("Return to a specific release", "vt rollback --env prod --to v11");
        commands.in(HelpGroup.INSPECT)
                .addParent("deploys", "Show the deploy history of an environment", DeployCli::addDeploysCommands);
        commands.extend("releases", releases -> {
            releases.add("promote", DeployCommand.Promote::new)
                    .example("Deploy release v12 to production", "vt releases promote v12 --env prod --wait");
        });
    }

    private static void addDeploysCommands(CommandSet deploys) {
        deploys.add("list", () -> new ListCommand.ByStatus(DEPLOY))
                .example("List failed deploys", "vt deploys list --env prod --status failed");
        deploys.add("describe", () -> new DescribeCommand(DEPLOY));
        deploys.addParent("approvals", "Review the deploys that need a second person", ApprovalCommands::addTo);
    }
}
