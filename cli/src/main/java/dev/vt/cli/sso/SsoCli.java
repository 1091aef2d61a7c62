package dev.vt.cli.sso;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers the commands for single sign-on below {@code vt users} and {@code vt orgs}. */
public final class SsoCli implements ResourceProvider {
    private record Identity(String email, String userId) {
        List<String> names() {
            return List.of(email, userId);
        }
    }

    private record Mapping(String group) {}

    static final String PROVIDERS = "/v1/sso-providers";

    static final ResourceType PROVIDER = ResourceType.inCluster(
            "sso-provider",
            PROVIDERS,
            Column.of("ID", "id"),
            Column.of("NAME", "name"),
            Column.of("ISSUER", "issuer"),
            Column.of("REDIRECT URI", "redirect_uri"));

    private static final ResourceType IDENTITY = ResourceType.inCluster(
                    "sso-identity",
                    "/v1/sso-identities",
                    Column.of("ID", "id"),
                    Column.of("EMAIL", "email"),
                    Column.of("PROVIDER", "provider"),
                    Column.of("STATUS", "status"),
                    Column.of("REASON", "reason"))
            .namedBy(item -> item.as(Identity.class).names());

    private static final ResourceType MAPPING = ResourceType.inOrg(
                    "group-mapping",
                    Column.of("ID", "id"),
                    Column.of("PROVIDER", "provider"),
                    Column.of("GROUP", "group"),
                    Column.of("ROLE", "role"),
                    Column.of("ON", "resource"))
            .namedBy(item -> List.of(item.as(Mapping.class).group()));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(PROVIDER, IDENTITY, MAPPING);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend("users", users -> {
            users.addParent("sso-providers", "Manage the OpenID Connect providers for single sign-on", providers -> {
                addCommon(providers, PROVIDER);
                providers
                        .add("create", ProviderCommands.Create::new)
                        .example(
                                "Register a Keycloak realm",
                                "vt users sso-providers create corp --issuer https://id.example.com/realms/corp --client-id vt --client-secret-file secret.txt");
                providers
                        .add("update", ProviderCommands.Update::new)
                        .example(
                                "Replace the client secret",
                                "vt users sso-providers update corp --client-secret-file secret.txt");
            });
            users.addParent(
                    "sso-identities",
                    "Show and unlink the users of identity providers",
                    identities -> addCommon(identities, IDENTITY));
        });
        commands.extend(
                "orgs",
                orgs -> orgs.addParent(
                        "group-mappings", "Give roles to the groups of an identity provider", mappings -> {
                            addCommon(mappings, MAPPING);
                            mappings.add("create", MappingCreateCommand::new)
                                    .example(
                                            "Let a group work on one project",
                                            "vt orgs group-mappings create shop-team --provider corp --role developer --on project/shop");
                        }));
    }

    private static void addCommon(CommandSet commands, ResourceType type) {
        commands.add("list", () -> new ListCommand(type));
        commands.add("describe", () -> new DescribeCommand(type));
        commands.add("delete", () -> new DeleteCommand(type));
    }
}
