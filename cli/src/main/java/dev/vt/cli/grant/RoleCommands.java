package dev.vt.cli.grant;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt orgs roles}. */
final class RoleCommands {
    private record Role(String id, String name, List<String> scopes, long resourceVersion) {}

    /** These scopes run code that can print the secrets around it. */
    private static final Set<String> RUN_CODE =
            Set.of("deploys:write", "rollbacks:write", "exec:write", "sites:write", "sites:login");

    private RoleCommands() {}

    @Command(name = "create", description = "Create a custom role")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the role")
        private String name;

        @Option(
                names = "--scope",
                paramLabel = "SCOPE",
                split = ",",
                required = true,
                description = "Scope of the role; repeatable")
        private List<String> scopes;

        @Option(names = "--description", paramLabel = "TEXT", description = "What the role is for")
        private String description = "";

        @Override
        protected int run(Session session) {
            Doc response = session.change(
                    "POST",
                    session.target().orgPath() + "/roles",
                    Map.of("name", name, "description", description, "scopes", scopes),
                    "creating role " + name);
            return print(session, "created", response, List.of());
        }
    }

    @Command(name = "update", description = "Change a custom role for all users who have it")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends VtCommand {
        @Parameters(paramLabel = "ROLE", description = "Name or ID")
        private String name;

        @Option(names = "--add-scope", paramLabel = "SCOPE", split = ",", description = "Scope to add; repeatable")
        private List<String> added = List.of();

        @Option(
                names = "--remove-scope",
                paramLabel = "SCOPE",
                split = ",",
                description = "Scope to remove; repeatable")
        private List<String> removed = List.of();

        @Option(names = "--description", paramLabel = "TEXT", description = "New description")
        private @Nullable String description;

        @Override
        protected int run(Session session) {
            if (added.isEmpty() && removed.isEmpty() && description == null) {
                throw new CliException(CliError.usage(
                        "invalid_argument", "nothing to change", "add --add-scope, --remove-scope or --description"));
            }
            Role role = DescribeCommand.find(session, GrantCli.ROLE, name).as(Role.class);
            Map<String, Object> patch = new TreeMap<>();
            patch.put(
                    "scopes",
                    Stream.concat(role.scopes().stream(), added.stream())
                            .filter(scope -> !removed.contains(scope))
                            .distinct()
                            .sorted()
                            .toList());
            if (description != null) {
                patch.put("description", description);
            }
            Doc response = session.api()
                    .mutateIf(
                            role.resourceVersion(),
                            "PATCH",
                            session.target().orgPath() + "/roles/" + role.id(),
                            patch,
                            session.idempotencyKey(),
                            "updating role " + name);
            List<String> remaining = response.get("resource").as(Role.class).scopes();
            return print(
                    session,
                    "updated",
                    response,
                    Stream.concat(
                                    removed.stream()
                                            .filter(scope -> !role.scopes().contains(scope))
                                            .map(scope -> "the role did not have " + scope),
                                    removed.stream()
                                            .filter(remaining::contains)
                                            .map(scope -> scope + " was not removed, because every role has it"))
                            .toList());
        }
    }

    private static int print(Session session, String verb, Doc response, List<String> notes) {
        Role role = response.get("resource").as(Role.class);
        List<String> warnings = new ArrayList<>(notes);
        role.scopes().stream()
                .filter(RUN_CODE::contains)
                .findFirst()
                .ifPresent(scope -> warnings.add(
                        "a user with " + scope + " can run code that reads the secrets of the granted resources"));
        new Receipt(
                        verb + " role " + role.name(),
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next("describe", "vt orgs roles describe " + role.name())))
                .withWarnings(warnings)
                .print(session);
        return 0;
    }
}
