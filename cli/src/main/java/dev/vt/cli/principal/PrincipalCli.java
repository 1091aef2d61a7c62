package dev.vt.cli.principal;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Registers {@code vt orgs service-principals} and {@code vt orgs trust-rules}. */
public final class PrincipalCli implements ResourceProvider {
    public static final ResourceType SERVICE_PRINCIPAL = ResourceType.inOrg(
            "service-principal",
            Column.of("ID", "id"),
            Column.of("NAME", "name"),
            Column.of("CLIENT", "client_id"),
            Column.of("RESOURCE", "resource"),
            Column.time("CREATED", "created_at"));

    static final ResourceType TRUST_RULE = ResourceType.inOrg(
                    "trust-rule",
                    Column.of("ID", "id"),
                    Column.of("PRINCIPAL", "principal_id"),
                    Column.of("ISSUER", "match.issuer"),
                    new Column(
                            "CLAIMS", rule -> rule.at("match").as(Match.class).text()))
            .unnamed();

    private record Match(Map<String, String> claims) {
        String text() {
            return new TreeMap<>(claims)
                    .entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
        }
    }

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(SERVICE_PRINCIPAL, TRUST_RULE);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "orgs",
                orgs -> orgs.addParent(
                        "service-principals",
                        "Manage the identities that programs use to sign in",
                        PrincipalCli::addServicePrincipalsCommands));
        commands.extend(
                "orgs",
                orgs -> orgs.addParent(
                        "trust-rules",
                        "Let CI jobs sign in without a stored secret",
                        PrincipalCli::addTrustRulesCommands));
        commands.movedTo("orgs service-principals", "service-principals", "sp", "service-principal");
    }

    private static void addServicePrincipalsCommands(CommandSet servicePrincipals) {
        servicePrincipals.add("list", () -> new ListCommand(SERVICE_PRINCIPAL));
        servicePrincipals.add("describe", () -> new DescribeCommand(SERVICE_PRINCIPAL));
        servicePrincipals
                .add("create", PrincipalCommands.Create::new)
                .example(
                        "Create an identity for a CI pipeline",
                        "vt orgs service-principals create ci --scope releases:write --scope deploys:write");
        servicePrincipals.add("update", PrincipalCommands.Update::new);
        servicePrincipals.add("delete", () -> new DeleteCommand(SERVICE_PRINCIPAL));
        servicePrincipals.add("rotate", PrincipalCommands.Rotate::new);
    }

    private static void addTrustRulesCommands(CommandSet rules) {
        rules.add("list", () -> new ListCommand(TRUST_RULE));
        rules.add("describe", () -> new DescribeCommand(TRUST_RULE));
        rules.add("create", CreateTrustRuleCommand::new)
                .example(
                        "Admit the pull requests of a GitHub repository",
                        "vt orgs trust-rules create ci github repository_id=123456 event_name=pull_request")
                .example(
                        "Admit pushes to a protected GitLab branch",
                        "vt orgs trust-rules create ci gitlab project_id=42 pipeline_source=push ref=main ref_protected=true");
        rules.add("delete", () -> new DeleteCommand(TRUST_RULE));
    }
}
