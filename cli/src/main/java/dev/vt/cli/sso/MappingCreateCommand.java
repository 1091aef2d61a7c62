package dev.vt.cli.sso;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.grant.GrantTarget;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt orgs group-mappings create}. */
@Command(name = "create", description = "Give a role to everyone in a group of an identity provider")
@SuppressWarnings("NullAway.Init")
final class MappingCreateCommand extends VtCommand {
    @Parameters(paramLabel = "GROUP", description = "Group, as it appears in the provider's groups claim")
    private String group;

    @Option(names = "--provider", required = true, paramLabel = "NAME", description = "Identity provider")
    private String provider;

    @Option(
            names = "--role",
            required = true,
            paramLabel = "ROLE",
            description = "Role: admin, developer, readonly or a custom role")
    private String role;

    @Option(
            names = "--on",
            required = true,
            paramLabel = "RESOURCE",
            description = "Where the role applies: " + GrantTarget.FORMS)
    private String resource;

    @Override
    protected int run(Session session) {
        Map<String, String> body = new TreeMap<>(Map.of(
                "provider",
                provider,
                "group",
                group,
                "role",
                role,
                "resource",
                GrantTarget.resolve(session, resource)));
        Doc response =
                session.change("POST", session.target().orgPath() + "/group-mappings", body, "mapping group " + group);
        new Receipt(
                        "gave group " + group + " the role " + role + " on " + resource,
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next("list", "vt orgs group-mappings list")))
                .print(session);
        return 0;
    }
}
