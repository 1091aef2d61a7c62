package dev.vt.cli.placement;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt placement policies create} and {@code vt placement policies update}. */
final class PolicyCommands {
    private PolicyCommands() {}

    /** The flags for the settings of a policy. */
    static final class Settings {
        @Option(
                names = "--strategy",
                paramLabel = "STRATEGY",
                description = "spread, binpack, most_free, or default for the cluster's strategy")
        private @Nullable String strategy;

        @Option(
                names = "--priority",
                paramLabel = "N",
                description = "0 to 1000; higher priorities are placed first (default: 500)")
        private @Nullable Integer priority;

        @Option(
                names = "--max-per-node",
                paramLabel = "N",
                description = "Most VMs with this policy, or instances of one process, per node; 0 for no limit")
        private @Nullable Integer maxPerNode;

        @Option(names = "--rule", paramLabel = "RULE", description = RuleSyntax.FORM + "; repeatable")
        private List<String> rules = List.of();

        /** Returns only the values that were specified. Null selects the default. */
        Map<String, @Nullable Object> body() {
            Map<String, @Nullable Object> body = new LinkedHashMap<>();
            if (strategy != null) {
                body.put("strategy", strategy.equals("default") ? null : strategy);
            }
            if (priority != null) {
                body.put("priority", priority);
            }
            if (maxPerNode != null) {
                body.put("max_per_node", maxPerNode == 0 ? null : maxPerNode);
            }
            if (!rules.isEmpty()) {
                body.put("rules", rules.stream().map(RuleSyntax::parse).toList());
            }
            return body;
        }
    }

    @Command(name = "create", description = "Create a placement policy")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Unique policy name; it cannot be changed")
        private String name;

        @Mixin
        private Settings settings;

        @Override
        protected int run(Session session) {
            Map<String, @Nullable Object> body = settings.body();
            body.values().removeIf(Objects::isNull);
            body.put("name", name);
            Doc response = session.change("POST", PlacementCli.POLICIES, body, "creating policy " + name);
            new Receipt(
                            "created policy " + name,
                            "",
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("use", "vt vms update VM --policy " + name)))
                    .print(session);
            return 0;
        }
    }

    @Command(name = "update", description = "Change a placement policy; --rule replaces all rules")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends VtCommand {
        @Parameters(paramLabel = "POLICY", description = "Policy name or ID")
        private String id;

        @Mixin
        private Settings settings;

        @Option(names = "--no-rules", description = "Remove all rules")
        private boolean noRules;

        @Override
        protected int run(Session session) {
            Map<String, @Nullable Object> body = settings.body();
            if (noRules && body.put("rules", List.of()) != null) {
                throw usage("--rule and --no-rules are mutually exclusive");
            }
            if (body.isEmpty()) {
                throw usage("nothing to change: specify a flag such as --rule, --strategy or --priority");
            }
            Doc policy = DescribeCommand.find(session, PlacementCli.POLICY, id);
            Doc response = session.change(
                    "PATCH", PlacementCli.POLICIES + "/" + policy.str("id"), body, "changing policy " + id);
            new Receipt(
                            "updated policy " + policy.str("name") + "; running workloads stay where they are",
                            "",
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("plan", "vt placement rebalance plan")))
                    .print(session);
            return 0;
        }
    }
}
