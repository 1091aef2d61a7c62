package dev.vt.cli.placement;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import java.util.List;
import java.util.stream.Collectors;

/** Registers {@code vt placement policies}, {@code vt placement} and {@code vt placement rebalance}. */
public final class PlacementCli implements ResourceProvider {
    static final String POLICIES = "/v1/placement-policies";

    static final ResourceType POLICY = ResourceType.inCluster(
            "policy",
            POLICIES,
            ResourceType.Column.of("ID", "id"),
            ResourceType.Column.of("NAME", "name"),
            ResourceType.Column.of("STRATEGY", "strategy"),
            ResourceType.Column.of("PRIORITY", "priority"),
            ResourceType.Column.of("PER NODE", "max_per_node"),
            new ResourceType.Column(
                    "RULES",
                    policy ->
                            policy.list("rules").stream().map(RuleSyntax::text).collect(Collectors.joining("; "))));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(POLICY);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "placement",
                placement -> placement.addParent(
                        "policies",
                        "Manage placement policies for VMs and processes",
                        PlacementCli::addPoliciesCommands));
        commands.movedTo("placement policies", "policies", "policy");
        commands.in(HelpGroup.CLUSTER)
                .addParent(
                        "placement",
                        "Explain and control on which nodes VMs and instances run",
                        PlacementCli::addPlacementCommands);
        commands.extend(
                "placement",
                placement -> placement.addParent(
                        "rebalance", "Migrate running VMs to better nodes", PlacementCli::addRebalanceCommands));
        commands.movedTo("placement rebalance", "rebalance");
    }

    private static void addPoliciesCommands(CommandSet policies) {
        policies.add("list", () -> new ListCommand(POLICY)).summary("List placement policies");
        policies.add("describe", () -> new DescribeCommand(POLICY)).summary("Show the details of a placement policy");
        policies.add("create", PolicyCommands.Create::new)
                .example(
                        "Keep databases on different nodes",
                        "vt placement policies create apart --rule 'forbid vm_labels role=db'")
                .example(
                        "Fill the nodes with SSDs first",
                        "vt placement policies create batch --strategy binpack --rule 'prefer node_labels disk=ssd weight=80'");
        policies.add("update", PolicyCommands.Update::new)
                .example("Raise the priority", "vt placement policies update apart --priority 900");
        policies.add("delete", () -> new DeleteCommand(POLICY)).summary("Delete a placement policy that is not in use");
    }

    private static void addPlacementCommands(CommandSet placement) {
        placement
                .add("explain", ExplainCommand::new)
                .example("Show why a VM has no node", "vt placement explain vm/db")
                .example("Show where one more instance of a process would go", "vt placement explain process/web");
    }

    private static void addRebalanceCommands(CommandSet rebalance) {
        rebalance.add("plan", RebalanceCommands.Plan::new);
        rebalance
                .add("run", RebalanceCommands.Run::new)
                .example("Migrate VMs until no move is left", "vt placement rebalance run --wait");
    }
}
