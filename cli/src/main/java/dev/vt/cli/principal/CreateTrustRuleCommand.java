package dev.vt.cli.principal;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt orgs trust-rules create}. */
@Command(name = "create", description = "Let the CI jobs with these claims sign in as a service principal")
@SuppressWarnings("NullAway.Init")
final class CreateTrustRuleCommand extends VtCommand {
    private record Principal(String id, String name, String clientId) {}

    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = "Service principal name or ID")
    private String principal;

    @Parameters(index = "1", paramLabel = "PROVIDER", description = "CI system: github or gitlab")
    private String provider;

    @Parameters(
            index = "2..*",
            arity = "1..*",
            paramLabel = "CLAIM=VALUE",
            description = "Claim that the job's ID token must have")
    private List<String> claims;

    @Option(
            names = "--issuer",
            paramLabel = "URL",
            description = "Issuer of a self-hosted installation (default: that of github.com or gitlab.com)")
    private @Nullable String issuer;

    @Override
    protected int run(Session session) {
        String hosted = switch (provider) {
            case "github" -> "https://token.actions.githubusercontent.com";
            case "gitlab" -> "https://gitlab.com";
            default -> throw usage("the provider must be github or gitlab");
        };
        Map<String, Object> match = Map.of(
                "provider",
                provider,
                "issuer",
                issuer == null ? hosted : issuer.replaceFirst("/$", ""),
                "claims",
                claimsByName());
        Principal found = DescribeCommand.find(session, PrincipalCli.SERVICE_PRINCIPAL, principal)
                .as(Principal.class);
        Doc response = session.change(
                "POST",
                PrincipalCli.TRUST_RULE.collection().apply(session.target()),
                Map.of("principal_id", found.id(), "match", match),
                "creating a trust rule");
        new Receipt(
                        "these jobs can sign in as " + found.name() + " with VT_CLIENT_ID=" + found.clientId(),
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of())
                .print(session);
        return 0;
    }

    private Map<String, String> claimsByName() {
        Map<String, String> byName = new TreeMap<>();
        for (String claim : claims) {
            String[] parts = claim.split("=", 2);
            if (parts.length < 2) {
                throw usage("expected CLAIM=VALUE, got '" + claim + "'");
            }
            if (byName.put(parts[0], parts[1]) != null) {
                throw usage("the claim " + parts[0] + " is given twice; create one rule for each value");
            }
        }
        return byName;
    }
}
