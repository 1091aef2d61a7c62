package dev.vt.cli.site.tools;

import dev.vt.cli.auth.Browser;
import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt sites login} and {@code vt sites credentials}. */
final class AccessCommands {
    private AccessCommands() {}

    @Command(name = "login", description = "Print a link that logs in to wp-admin; it works once, for a minute")
    static final class Login extends EnvCommand {
        @Option(
                names = "--user",
                paramLabel = "NAME",
                description = "WordPress user name or e-mail address (default: the first administrator)")
        private @Nullable String user;

        @Option(names = "--open", description = "Also open the link in the browser")
        private boolean open;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            Doc login = session.api()
                    .post(
                            env.path() + "/login",
                            user == null ? Map.of() : Map.of("user", user),
                            "creating a login link for " + env.label());
            if (session.globals().isJson()) {
                session.print("vt.site_login/v1", "item", login);
            } else {
                session.out().println(Text.safe(login.str("url")));
                session.note(Text.safe("This link logs in as " + login.str("user") + ". It works once, within "
                        + login.number("valid_seconds") + " seconds."));
                if (!login.get("basic_auth").isNull()) {
                    session.note("The browser will ask for the basic auth password: "
                            + session.hint("vt sites credentials " + env.label()));
                }
            }
            if (open) {
                Browser.find(session)
                        .ifPresentOrElse(
                                browser -> browser.openSecret(login.str("url")),
                                () -> session.note("No browser was found; set BROWSER."));
            }
            return 0;
        }
    }

    @Command(
            name = "credentials",
            description =
                    "Show the SSH address and the passwords of the database, basic auth and the initial administrator")
    static final class Credentials extends EnvCommand {
        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            Doc found = session.api()
                    .raw("POST", env.path() + "/credentials", null, null, "reading the credentials of " + env.label());
            if (session.globals().isJson()) {
                session.print("vt.site_credentials/v1", "item", found);
                return 0;
            }
            Table table = new Table("FOR", "USER", "PASSWORD");
            account(table, "database " + found.str("database_name"), found.get("database"));
            account(table, "basic auth", found.get("basic_auth"));
            account(table, "wp-admin (initial)", found.get("initial_administrator"));
            // A password must not be cut to the terminal's width.
            table.print(session.out(), Integer.MAX_VALUE);
            session.out().println();
            session.out()
                    .println(Text.safe("SSH and SFTP: ssh -p " + found.number("ssh_port") + " " + found.str("ssh_user")
                            + "@" + found.str("ssh_host")));
            session.out().println(Text.safe("Web root:     " + found.str("web_root")));
            return 0;
        }

        private static void account(Table table, String purpose, Doc account) {
            if (!account.isNull()) {
                table.row(purpose, account.str("user"), account.str("password"));
            }
        }
    }
}
