package dev.vt.cli.user;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt orgs members} and {@code vt users}. */
public final class UserCli implements ResourceProvider {
    public static final ResourceType MEMBER = ResourceType.inOrg(
                    "member",
                    Column.of("ID", "id"),
                    Column.of("EMAIL", "email"),
                    Column.of("ROLE", "role"),
                    Column.time("ADDED", "created_at"))
            .namedBy(doc -> List.of(doc.str("email")));

    public static final ResourceType USER = ResourceType.inCluster(
                    "user",
                    "/v1/users",
                    Column.of("ID", "id"),
                    Column.of("EMAIL", "email"),
                    Column.of("OPERATOR", "operator"),
                    Column.of("DISABLED", "disabled"),
                    Column.time("CREATED", "created_at"))
            .namedBy(doc -> List.of(doc.str("email")));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(MEMBER, USER);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "orgs",
                orgs -> orgs.addParent(
                        "members", "Manage the members of an org and their roles", UserCli::addMembersCommands));
        commands.movedTo("orgs members", "members", "member");
        commands.in(HelpGroup.ACCESS)
                .addParent("users", "Manage the user accounts of the cluster", UserCli::addUsersCommands)
                .alias("user");
    }

    private static void addMembersCommands(CommandSet members) {
        members.add("list", () -> new ListCommand(MEMBER));
        members.add("describe", () -> new DescribeCommand(MEMBER));
        members.add("add", MemberCommands.Add::new)
                .example("Add a developer to the org", "vt orgs members add ada@example.com --role developer");
        members.add("update", MemberCommands.Update::new);
        members.add("remove", MemberCommands.Remove::new);
    }

    private static void addUsersCommands(CommandSet users) {
        users.add("list", () -> new ListCommand(USER));
        users.add("describe", () -> new DescribeCommand(USER));
        users.add("create", UserCommands.Create::new)
                .example(
                        "Create a user and print the invitation",
                        "vt users create ada@example.com --name 'Ada Lovelace'");
        users.add("update", UserCommands.Update::new);
        users.add("invite", UserCommands.Invite::new);
        users.add("enable", () -> new UserCommands.SetEnabled(true)).summary("Allow a disabled user to sign in again");
        users.add("disable", () -> new UserCommands.SetEnabled(false)).summary("Block a user from signing in");
    }
}
