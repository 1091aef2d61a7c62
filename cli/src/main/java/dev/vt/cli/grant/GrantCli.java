package dev.vt.cli.grant;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers the commands of roles, grants and access reviews. */
public final class GrantCli implements ResourceProvider {
    static final ResourceType ROLE = ResourceType.inOrg(
                    "role",
                    Column.of("ID", "id"),
                    Column.of("NAME", "name"),
                    Column.of("DESCRIPTION", "description"),
                    Column.joined("SCOPES", "scopes"))
            .sortedBy("name");

    static final ResourceType GRANT = ResourceType.inOrg(
                    "grant",
                    Column.of("ID", "id"),
                    Column.of("EMAIL", "email"),
                    Column.of("ROLE", "role"),
                    Column.of("ON", "resource_path"),
                    Column.of("SOURCE", "source"),
                    Column.time("CREATED", "created_at"))
            .namedBy(grant -> List.of(grant.as(GrantCommands.Grant.class).email()))
            .sortedBy("email")
            .ownedBy("project", "app", "env");

    static final ResourceType REVIEW = ResourceType.inOrg(
            "access-review",
            Column.of("ID", "id"),
            Column.time("SIGNED", "created_at"),
            Column.of("REVIEWER", "reviewer"),
            Column.of("ENTRIES", "entry_count"),
            Column.of("NOTE", "note"));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(ROLE, GRANT);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend("orgs", orgs -> {
            orgs.addParent("grants", "Give users a role on a project, app, environment or site", GrantCli::addGrants);
            orgs.addParent("roles", "Manage custom roles", GrantCli::addRoles);
            orgs.addParent("reviews", "Review who has access to the org", GrantCli::addReviews);
        });
    }

    private static void addGrants(CommandSet grants) {
        grants.add("list", GrantCommands.Listing::new);
        grants.add("describe", () -> new DescribeCommand(GRANT));
        grants.add("create", GrantCommands.Create::new)
                .example(
                        "Give a client one site",
                        "vt orgs grants create ada@example.com --role developer --on site/bakery")
                .example(
                        "Let a contractor deploy to staging",
                        "vt orgs grants create bo@example.com --role developer --on env/web/shop/staging");
        grants.add("delete", () -> new DeleteCommand(GRANT))
                .example("Revoke the only grant of a user", "vt orgs grants delete ada@example.com");
    }

    private static void addRoles(CommandSet roles) {
        roles.add("list", () -> new ListCommand(ROLE)).summary("List custom roles");
        roles.add("describe", () -> new DescribeCommand(ROLE));
        roles.add("create", RoleCommands.Create::new)
                .example(
                        "Create a role that reads logs and events",
                        "vt orgs roles create support --scope logs:read,events:read");
        roles.add("update", RoleCommands.Update::new);
        roles.add("delete", () -> new DeleteCommand(ROLE));
    }

    private static void addReviews(CommandSet reviews) {
        reviews.add("report", ReviewCommands.Report::new);
        reviews.add("sign", ReviewCommands.Sign::new);
        reviews.add("list", () -> new ListCommand(REVIEW)).summary("List the sign-offs of access reports");
    }
}
