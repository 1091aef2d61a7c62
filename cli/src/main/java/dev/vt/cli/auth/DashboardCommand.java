package dev.vt.cli.auth;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt dashboard}: prints a one-time sign-in link to the web console and opens it. */
@Command(name = "dashboard", description = "Open the web console with a one-time sign-in link")
final class DashboardCommand extends VtCommand {
    @Option(names = "--no-open", description = "Print the link without opening a browser")
    private boolean noOpen;

    @Override
    protected int run(Session session) {
        Doc link = session.api().raw("POST", "/v1/auth/links", null, null, "creating a sign-in link");
        String url = session.api().server() + "/signin#" + link.str("code");
        if (session.globals().isJson()) {
            session.print(
                    "vt.dashboard/v1", "link", new TreeMap<>(Map.of("url", url, "expires_at", link.str("expires_at"))));
            return 0;
        }
        session.out().println(Text.safe(url));
        session.err().println("This link signs you in once, until " + Text.time(link.str("expires_at")) + ".");
        if (!noOpen) {
            Browser.find(session).ifPresent(browser -> browser.openSecret(url));
        }
        return 0;
    }
}
