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

/** Registers {@code vt orgs service-principals}. */
public final class PrincipalCli implements ResourceProvider {
    public static final ResourceType SERVICE_PRINCIPAL = ResourceType.inOrg(
            "service-principal",
            Column.of("ID", "id"),
            Column.of("NAME", "name"),
            Column.of("CLIENT", "client_id"),
            Column.of("RESOURCE", "resource"),
            Column.time("CREATED", "created_at"));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(SERVICE_PRINCIPAL);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "orgs",
                orgs -> orgs.addParent(
                        "service-principals",
                        "Manage the identities that programs use to sign in",
                        PrincipalCli::addServicePrincipalsCommands));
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
}
