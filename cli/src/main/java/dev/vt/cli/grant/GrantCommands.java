package dev.vt.cli.grant;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.ListCommand;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt orgs grants}. */
final class GrantCommands {
    record Grant(String email) {}

    private GrantCommands() {}

    @Command(name = "list", description = "List grants")
    static final class Listing extends ListCommand {
        @Option(names = "--email", paramLabel = "EMAIL", description = "Only the grants of this user")
        private String email = "";

        @Option(names = "--role", paramLabel = "ROLE", description = "Only the grants of this role")
        private String role = "";

        Listing() {
            super(GrantCli.GRANT);
        }

        @Override
        protected String collection(Session session) {
            return ApiClient.path(super.collection(session), "email", email.toLowerCase(Locale.ROOT), "role", role);
        }
    }

    @Command(name = "create", description = "Give a user a role on one resource and everything in it")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "EMAIL", description = "Email address of the user, who need not be a member")
        private String email;

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                required = true,
                description = "Role: admin, developer, readonly or a custom role")
        private String role;

        @Option(
                names = "--on",
                paramLabel = "RESOURCE",
                required = true,
                description = "Resource: " + GrantTarget.FORMS)
        private String on;

        @Override
        protected int run(Session session) {
            Map<String, String> body =
                    Map.of("email", email, "role", role, "resource", GrantTarget.resolve(session, on));
            String what = role + " on " + on + " to " + email;
            Doc response = session.change("POST", session.target().orgPath() + "/grants", body, "granting " + what);
            new Receipt(
                            "granted " + what,
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("list", "vt orgs grants list")))
                    .print(session);
            return 0;
        }
    }
}
