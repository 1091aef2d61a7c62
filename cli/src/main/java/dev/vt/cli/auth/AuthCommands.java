package dev.vt.cli.auth;

import dev.vt.cli.config.Credentials;
import dev.vt.cli.core.Durations;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.OwnAccess;
import dev.vt.cli.core.SecretPrompt;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.SignIn;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code vt auth}: signs in and out, and manages personal tokens. A token is read from a file, stdin or a prompt, never
 * from an argument.
 */
final class AuthCommands {
    private AuthCommands() {}

    @Command(
            name = "login",
            description = "Sign in with a browser, a personal token, or a new cluster's bootstrap code")
    static final class Login extends VtCommand {
        @Mixin
        private LoginTarget target = new LoginTarget();

        @Option(
                names = "--token-file",
                paramLabel = "FILE",
                description = "Read a token from this file, or from stdin with -")
        private @Nullable String tokenFile;

        @Option(
                names = "--bootstrap-code-file",
                paramLabel = "FILE",
                description = "File with the bootstrap code, which a new server names at its first start")
        private @Nullable String bootstrapCodeFile;

        @Option(
                names = "--email",
                paramLabel = "ADDRESS",
                description = "Email address of the first operator, with --bootstrap-code-file")
        private @Nullable String email;

        @Option(names = "--token", description = "Prompt for a token instead of using a browser")
        private boolean askToken;

        @Option(names = "--no-browser", description = "Print the approval URL without opening a browser")
        private boolean noBrowser;

        @Override
        protected int run(Session session) throws IOException, GeneralSecurityException {
            Optional<String> context = target.select(session);
            boolean approved = bootstrapCodeFile == null && tokenFile == null && !askToken;
            if (approved && !noBrowser && !session.interactive()) {
                throw new CliException(CliError.usage(
                        "not_logged_in",
                        "interactive sign-in requires a terminal",
                        "vt auth login --token-file FILE, or: vt auth login --no-browser"));
            }
            String token = approved
                    ? DeviceLogin.run(session, !noBrowser)
                    : bootstrapCodeFile == null ? token(session) : bootstrap(session, bootstrapCodeFile);
            ApiClient api = session.client(token);
            Doc who = api.get("/v1/auth/whoami", "signing in to " + session.server());
            if (!approved) {
                Credentials.load(session.shell().directory("data")).set(session.server(), Map.of("token", token));
            }
            session.out().println("OK    signed in to " + session.server() + " as " + Text.safe(name(who)));
            context.ifPresent(name -> {
                session.settings().save();
                session.out().println("      context   " + name);
            });
            return 0;
        }

        private String token(Session session) throws IOException {
            if (tokenFile != null) {
                return InputFiles.text(session, tokenFile).strip();
            }
            return SecretPrompt.read(session, "Token: ")
                    .orElseThrow(() -> new CliException(CliError.usage(
                            "not_logged_in",
                            "cannot prompt for a token without a terminal",
                            "vt auth login --token-file FILE")))
                    .strip();
        }

        private String bootstrap(Session session, String file) throws IOException {
            String org = session.target().flag("org");
            if (email == null || org == null) {
                throw usage("the first sign-in needs --email and --org");
            }
            String code = InputFiles.text(session.shell().workingDirectory().resolve(file))
                    .strip();
            Doc response = session.publicApi()
                    .mutate(
                            "POST",
                            "/v1/bootstrap",
                            Map.of("code", code, "email", email, "org_name", org),
                            session.idempotencyKey(),
                            "creating the first operator");
            return response.str("secret");
        }
    }

    private static String name(Doc who) {
        for (String member : List.of("email", "user.email", "name", "actor.id", "id", "actor_id")) {
            if (!who.str(member).isEmpty()) {
                return who.str(member);
            }
        }
        return "?";
    }

    @Command(name = "logout", description = "Sign out of the server and delete the stored credentials")
    static final class Logout extends VtCommand {
        @Override
        protected int run(Session session) {
            Credentials credentials = Credentials.load(session.shell().directory("data"));
            try {
                SignIn.revoke(session.publicApi(), credentials.entry(session.server()));
            } catch (CliException e) {
                session.err()
                        .println("warning: could not revoke the session on the server: "
                                + e.error().message());
            }
            boolean known = credentials.remove(session.server());
            session.out().println((known ? "OK    signed out of " : "SAME  not signed in to ") + session.server());
            return 0;
        }
    }

    @Command(name = "status", description = "Show the signed-in user")
    static final class Status extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc who = session.api().get("/v1/auth/whoami", "reading the signed-in user");
            if (session.globals().isJson()) {
                session.print("vt.whoami/v1", "item", who);
            } else {
                session.out().println("server: " + session.server());
                Map<String, Object> members = new LinkedHashMap<>(who.members());
                List<OwnAccess.Org> orgs = who.as(OwnAccess.class).orgs();
                if (!orgs.isEmpty()) {
                    members.remove("orgs");
                }
                members.forEach((key, value) -> session.out()
                        .println(key + ": "
                                + Text.safe(new Doc(value).text().orElseGet(() -> new Doc(value).toString()))));
                for (OwnAccess.Org org : orgs) {
                    printRole(session, "org " + org.name() + ": " + org.role(), org.scopes());
                    org.grants()
                            .forEach(grant -> printRole(
                                    session, "  " + grant.role() + " on " + grant.resourcePath(), grant.scopes()));
                }
            }
            return 0;
        }

        private static void printRole(Session session, String role, List<String> scopes) {
            session.out().println(Text.safe(scopes.isEmpty() ? role : role + " (" + String.join(" ", scopes) + ")"));
        }
    }

    @Command(name = "list", description = "List your personal tokens")
    static final class TokenList extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list("/v1/auth/tokens", "listing tokens");
            session.printList("auth_token", items, () -> {
                Table table = new Table("ID", "NAME", "SCOPES", "EXPIRES");
                items.forEach(item -> table.row(
                        item.str("id"),
                        item.str("name"),
                        String.join(
                                ",",
                                item.list("scopes").stream()
                                        .map(scope -> scope.text().orElse(""))
                                        .toList()),
                        Text.time(item.str("expires_at"))));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "create", description = "Create a personal token; it is printed only once")
    @SuppressWarnings("NullAway.Init")
    static final class TokenCreate extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Name that describes the token's purpose")
        private String name;

        @Option(
                names = "--scope",
                paramLabel = "SCOPE",
                description = "Scope to grant; repeatable (default: all scopes that you and your current token have)")
        private List<String> scopes = List.of();

        @Option(
                names = "--resource",
                paramLabel = "ID",
                description = "Restrict the token to one org, project, app or environment")
        private @Nullable String resource;

        @Option(
                names = "--expires",
                paramLabel = "DURATION",
                description = "Token lifetime, at most 90d (default: 30d)",
                defaultValue = "30d")
        private String expires;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("name", name);
            body.put("scopes", scopes.isEmpty() ? ownScopes(session) : scopes);
            if (resource != null) {
                body.put("resource", resource);
            }
            body.put(
                    "expires_at",
                    session.shell()
                            .clock()
                            .instant()
                            .plus(Durations.parse("--expires", expires))
                            .toString());
            Doc response =
                    session.api().mutate("POST", "/v1/auth/tokens", body, session.idempotencyKey(), "creating a token");
            String secret = response.str("secret");
            if (session.globals().isIds()) {
                session.out().println(secret);
                return 0;
            }
            new Receipt("created token " + name, "", response, session.idempotencyKey(), List.of())
                    .print(session.out(), session.globals().isJson(), false);
            if (!session.globals().isJson()) {
                session.out().println("      token     " + secret);
            }
            return 0;
        }
    }

    private static List<Object> ownScopes(Session session) {
        Doc who = session.api().get("/v1/auth/whoami", "reading your scopes");
        List<Object> scopes = new ArrayList<>();
        who.list("token.scopes").forEach(scope -> scope.text().ifPresent(scopes::add));
        return scopes;
    }

    @Command(name = "revoke", description = "Revoke a personal token")
    @SuppressWarnings("NullAway.Init")
    static final class TokenRevoke extends VtCommand {
        @Parameters(paramLabel = "ID", description = "Token ID; see vt auth tokens list")
        private String id;

        @Override
        protected int run(Session session) {
            Doc response = session.api()
                    .mutate("DELETE", "/v1/auth/tokens/" + id, null, session.idempotencyKey(), "revoking token " + id);
            new Receipt("revoked token " + id, "", response, session.idempotencyKey(), List.of())
                    .print(
                            session.out(),
                            session.globals().isJson(),
                            session.globals().isIds());
            return 0;
        }
    }
}
