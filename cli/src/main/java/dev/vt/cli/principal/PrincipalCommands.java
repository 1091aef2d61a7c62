package dev.vt.cli.principal;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.OneTimeSecret;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.kernel.ScopePreset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt orgs service-principals}: manages the identities that programs use to sign in. */
final class PrincipalCommands {
    private PrincipalCommands() {}

    @Command(name = "create", description = "Create a service principal; its secret is printed only once")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the service principal")
        private String name;

        @Option(names = "--scope", paramLabel = "SCOPE", description = "Scope to grant; repeatable")
        private List<String> scopes = List.of();

        @Option(
                names = "--for",
                paramLabel = "PURPOSE",
                description = "Grant the scopes for previews or deploys, only on the target app")
        private @Nullable String purpose;

        @Option(names = "--no-secret", description = "Create no secret; jobs sign in by a trust rule")
        private boolean noSecret;

        @Option(
                names = "--resource",
                paramLabel = "ID",
                description = "Restrict access to one project, app or environment")
        private @Nullable String resource;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("name", name);
            body.put("scopes", allScopes());
            if (resource != null || purpose != null) {
                body.put(
                        "resource",
                        resource != null ? resource : session.target().appId());
            } else if (globals.project != null || globals.app != null || globals.env != null) {
                throw usage("--project, --app and --env do not limit a service principal; use --resource ID");
            }
            if (noSecret) {
                body.put("without_secret", true);
            }
            Doc response = session.api()
                    .mutate(
                            "POST",
                            PrincipalCli.SERVICE_PRINCIPAL.collection().apply(session.target()),
                            body,
                            session.idempotencyKey(),
                            "creating service principal " + name);
            OneTimeSecret.print(
                    session,
                    "created service principal " + name + " with client id " + response.str("resource.client_id"),
                    session.target().label(),
                    response,
                    "secret",
                    List.of(new Receipt.Next(
                            "describe", "vt orgs service-principals describe " + response.str("resource.id"))));
            return 0;
        }

        private List<String> allScopes() {
            if (purpose == null && scopes.isEmpty()) {
                throw usage("specify --scope or --for");
            }
            Set<String> preset = switch (purpose) {
                case null -> Set.of();
                case "previews" -> ScopePreset.PREVIEWS.scopes();
                case "deploys" -> ScopePreset.DEPLOYS.scopes();
                default -> throw usage("--for must be previews or deploys");
            };
            return Stream.concat(scopes.stream(), preset.stream().sorted())
                    .distinct()
                    .toList();
        }
    }

    @Command(name = "update", description = "Change a service principal's scopes or resource restriction")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends VtCommand {
        @Parameters(paramLabel = "PRINCIPAL", description = "Service principal name or ID")
        private String principal;

        @Option(
                names = "--scope",
                paramLabel = "SCOPE",
                description = "Scope to grant, replacing the current scopes; repeatable")
        private List<String> scopes = List.of();

        @Option(
                names = "--resource",
                paramLabel = "ID",
                description = "Restrict access to one project, app or environment")
        private @Nullable String resource;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            if (!scopes.isEmpty()) {
                body.put("scopes", scopes);
            }
            if (resource != null) {
                body.put("resource", resource);
            }
            if (body.isEmpty()) {
                throw usage("specify --scope or --resource");
            }
            Doc found = DescribeCommand.find(session, PrincipalCli.SERVICE_PRINCIPAL, principal);
            Doc response = session.api()
                    .mutate(
                            "PATCH",
                            item(session, found),
                            body,
                            session.idempotencyKey(),
                            "changing service principal " + principal);
            new Receipt(
                            "changed service principal " + found.str("name"),
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of())
                    .print(session);
            return 0;
        }
    }

    @Command(name = "rotate", description = "Generate a new secret; it is printed only once")
    @SuppressWarnings("NullAway.Init")
    static final class Rotate extends VtCommand {
        @Parameters(paramLabel = "PRINCIPAL", description = "Service principal name or ID")
        private String principal;

        @Option(
                names = "--overlap",
                paramLabel = "DURATION",
                description = "How long the old secret stays valid, at most 24h (default: 1h)",
                defaultValue = "1h")
        private String overlap;

        @Override
        protected int run(Session session) {
            Doc found = DescribeCommand.find(session, PrincipalCli.SERVICE_PRINCIPAL, principal);
            Doc response = session.api()
                    .mutate(
                            "POST",
                            item(session, found) + "/rotate",
                            Map.of(
                                    "overlap_seconds",
                                    Durations.parse("--overlap", overlap).toSeconds()),
                            session.idempotencyKey(),
                            "rotating the secret of " + principal);
            OneTimeSecret.print(
                    session,
                    "rotated the secret of " + found.str("name"),
                    session.target().label(),
                    response,
                    "secret",
                    List.of());
            return 0;
        }
    }

    private static String item(Session session, Doc principal) {
        return PrincipalCli.SERVICE_PRINCIPAL.itemBase().apply(session.target()) + "/" + principal.str("id");
    }
}
