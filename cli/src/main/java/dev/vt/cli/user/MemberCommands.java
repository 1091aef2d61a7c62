package dev.vt.cli.user;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt orgs members}: adds and removes org members and changes their roles. */
final class MemberCommands {
    private MemberCommands() {}

    @Command(name = "add", description = "Add a user to the org")
    @SuppressWarnings("NullAway.Init")
    static final class Add extends VtCommand {
        @Parameters(paramLabel = "EMAIL", description = "Email address of the user")
        private String email;

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                required = true,
                description = "Role: owner, admin, developer or readonly")
        private String role;

        @Override
        protected int run(Session session) {
            Doc response = session.api()
                    .mutate(
                            "POST",
                            path(session),
                            Map.of("email", email, "role", role),
                            session.idempotencyKey(),
                            "adding " + email);
            print(
                    session,
                    "added " + email + " as " + role,
                    response,
                    List.of(new Receipt.Next("list", "vt orgs members list")));
            return 0;
        }
    }

    @Command(name = "update", description = "Change a member's role")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends VtCommand {
        @Parameters(paramLabel = "MEMBER", description = "Email address or member ID")
        private String member;

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                required = true,
                description = "New role: owner, admin, developer or readonly")
        private String role;

        @Override
        protected int run(Session session) {
            Doc found = find(session, member);
            Doc response = session.api()
                    .mutateIf(
                            found.number("resource_version"),
                            "PATCH",
                            path(session) + "/" + found.str("id"),
                            Map.of("role", role),
                            session.idempotencyKey(),
                            "changing the role of " + member);
            print(session, "changed the role of " + found.str("email") + " to " + role, response, List.of());
            return 0;
        }
    }

    @Command(name = "remove", description = "Remove a member from the org")
    @SuppressWarnings("NullAway.Init")
    static final class Remove extends VtCommand {
        @Parameters(paramLabel = "MEMBER", description = "Email address or member ID")
        private String member;

        @Override
        protected int run(Session session) {
            Doc found = find(session, member);
            Confirm.byTyping(session, found.str("email"), "remove " + found.str("email"));
            Doc response = session.api()
                    .mutate(
                            "DELETE",
                            path(session) + "/" + found.str("id"),
                            null,
                            session.idempotencyKey(),
                            "removing " + member);
            print(session, "removed " + found.str("email"), response, List.of());
            return 0;
        }
    }

    private static String path(Session session) {
        return session.target().orgPath() + "/members";
    }

    private static Doc find(Session session, String member) {
        if (member.startsWith("mem_")) {
            return session.api().get(path(session) + "/" + member, "reading member " + member);
        }
        List<Doc> found =
                session.api().list(ApiClient.path(path(session), "email", member), "finding member " + member);
        if (found.isEmpty()) {
            throw new CliException(CliError.of(
                    "not_found", 4, "not_found", "there is no member '" + member + "'", "vt orgs members list"));
        }
        return found.getFirst();
    }

    private static void print(Session session, String sentence, Doc response, List<Receipt.Next> next) {
        new Receipt(sentence, session.target().label(), response, session.idempotencyKey(), next).print(session);
    }
}
