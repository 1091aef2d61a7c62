package dev.vt.cli.org;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Units;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt orgs policy}. */
final class OrgPolicyCommands {
    private record Policy(Doc rules, long resourceVersion) {}

    private record Rules(
            boolean requireSso,
            boolean requireSecondFactor,
            long maxTokenDays,
            List<String> allowedRegistries,
            boolean requireDeployApproval) {}

    private record Violation(String subject, String detail) {}

    private record Preview(List<Violation> violations) {}

    private OrgPolicyCommands() {}

    private static String path(Session session) {
        return session.target().orgPath() + "/policy";
    }

    @Command(name = "show", description = "Show the rules of the org")
    static final class Show extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc policy = session.api().get(path(session), "reading the policy");
            if (session.globals().isJson()) {
                session.print("vt.org_policy/v1", "item", policy);
                return 0;
            }
            Rules rules = policy.as(Policy.class).rules().as(Rules.class);
            new Table("RULE", "VALUE")
                    .row("single sign-on", required(rules.requireSso()))
                    .row("second factor", required(rules.requireSecondFactor()))
                    .row("token lifetime", rules.maxTokenDays() == 0 ? "no limit" : rules.maxTokenDays() + "d")
                    .row(
                            "registries",
                            rules.allowedRegistries().isEmpty() ? "any" : String.join(", ", rules.allowedRegistries()))
                    .row("deploy approval", required(rules.requireDeployApproval()))
                    .print(session);
            return 0;
        }

        private static String required(boolean required) {
            return required ? "required" : "not required";
        }
    }

    @Command(name = "set", description = "Change rules of the org; the others stay as they are")
    static final class Change extends VtCommand {
        @Option(
                names = "--require-sso",
                negatable = true,
                description = "Admit only operators and users of an identity provider")
        private @Nullable Boolean sso;

        @Option(
                names = "--require-second-factor",
                negatable = true,
                description = "Admit only users who sign in with a second factor")
        private @Nullable Boolean secondFactor;

        @Option(
                names = "--max-token-days",
                paramLabel = "DAYS",
                converter = Units.Days.class,
                description = "Refuse older tokens and sign-ins of users; 0 for no limit")
        private @Nullable Integer maxTokenDays;

        @Option(
                names = "--allowed-registries",
                split = ",",
                paramLabel = "REGISTRY",
                description = "Sources of images, each HOST[:PORT][/PATH] or built-in; or any")
        private @Nullable List<String> registries;

        @Option(
                names = "--require-deploy-approval",
                negatable = true,
                description = "Require a second person for deploys to protected environments")
        private @Nullable Boolean approval;

        @Option(names = "--dry-run", description = "Only list what the policy would refuse")
        private boolean dryRun;

        @Override
        protected int run(Session session) {
            Policy current =
                    session.api().get(path(session), "reading the policy").as(Policy.class);
            Map<String, @Nullable Object> rules = new TreeMap<>();
            rules.put("require_sso", sso);
            rules.put("require_second_factor", secondFactor);
            rules.put("max_token_days", maxTokenDays);
            rules.put("allowed_registries", List.of("any").equals(registries) ? List.of() : registries);
            rules.put("require_deploy_approval", approval);
            current.rules().members().forEach(rules::putIfAbsent);

            Doc preview = session.api().query(path(session) + "/preview", rules, "checking the policy");
            List<String> violations = preview.as(Preview.class).violations().stream()
                    .map(each -> each.subject() + ": " + each.detail())
                    .toList();
            if (!dryRun) {
                Doc response = session.api()
                        .mutateIf(
                                current.resourceVersion(),
                                "PUT",
                                path(session),
                                rules,
                                session.idempotencyKey(),
                                "changing the policy");
                new Receipt(
                                "set the policy",
                                session.target().label(),
                                response,
                                session.idempotencyKey(),
                                List.of(new Receipt.Next("show", "vt orgs policy show")))
                        .withWarnings(violations)
                        .print(session);
            } else if (session.globals().isJson()) {
                session.print("vt.org_policy_preview/v1", "preview", preview);
            } else if (violations.isEmpty()) {
                session.out().println("Nothing violates this policy.");
            } else {
                violations.forEach(line -> session.out().println(Text.safe(line)));
            }
            return 0;
        }
    }
}
