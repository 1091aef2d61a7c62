package dev.vt.cli.org;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.CreateCommand;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt orgs}. */
public final class OrgCli implements ResourceProvider {
    public static final ResourceType ORG = ResourceType.inCluster(
            "org", "/v1/orgs", Column.of("ID", "id"), Column.of("NAME", "name"), Column.time("CREATED", "created_at"));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(ORG);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.ORGANIZE)
                .addParent("orgs", "Manage organizations, their members and their quotas", OrgCli::addOrgsCommands)
                .alias("org");
    }

    private static void addOrgsCommands(CommandSet orgs) {
        orgs.add("list", () -> new ListCommand(ORG));
        orgs.add("describe", () -> new DescribeCommand(ORG));
        orgs.add("create", () -> new CreateCommand(ORG)).example("Create an org", "vt orgs create acme");
        orgs.add("update", OrgUpdateCommand::new);
        orgs.addParent("policy", "Show and change the security policy of an org", policy -> {
            policy.add("show", OrgPolicyCommands.Show::new);
            policy.add("set", OrgPolicyCommands.Change::new)
                    .example("See who a rule would lock out", "vt orgs policy set --require-sso --dry-run")
                    .example(
                            "Require a second person for deploys to protected environments",
                            "vt orgs policy set --require-deploy-approval");
        });
        orgs.add("delete", () -> new DeleteCommand(ORG));
    }
}
