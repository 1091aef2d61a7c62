package dev.vt.cli.route;

import dev.vt.cli.auth.Browser;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.RouteUrls;
import dev.vt.kernel.Hostname;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt open}: prints the URL of an environment and opens it in a browser. */
@Command(name = "open", description = "Print the app's URL and open it in a browser")
final class OpenCommand extends VtCommand {
    private static final List<String> PREFERRED_KINDS = List.of("http", "tls_passthrough", "tcp_raw");

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "Path to append, for example /admin")
    private String path = "";

    @Option(names = "--no-open", description = "Print the URL without opening a browser")
    private boolean noOpen;

    @Override
    protected int run(Session session) {
        Doc endpoint = session.api().list(session.target().envPath() + "/endpoints", "reading endpoints").stream()
                .filter(item -> PREFERRED_KINDS.contains(item.str("kind")))
                .min(Comparator.comparingInt((Doc item) -> PREFERRED_KINDS.indexOf(item.str("kind")))
                        .thenComparing(item -> Hostname.isWildcard(item.str("hostname")))
                        .thenComparingInt(item -> item.str("path_prefix").length()))
                .orElseThrow(() -> new CliException(CliError.of(
                        "not_found",
                        4,
                        "not_found",
                        session.target().label() + " has no route",
                        "add a [[routes]] table to vt.toml if it has none, then: vt deploy --wait")));
        String base = url(session, endpoint);
        String url = path.isEmpty() ? base : base.replaceFirst("/$", "") + "/" + path.replaceFirst("^/", "");
        String note = RouteUrls.note(endpoint);
        if (session.globals().isJson()) {
            session.print("vt.open/v1", "item", Map.of("url", url, "note", note));
            return 0;
        }
        session.out().println(Text.safe(url));
        if (!note.isEmpty()) {
            session.err().println("warning: " + Text.safe(note));
        }
        if (!noOpen) {
            Browser.find(session).ifPresent(browser -> browser.open(url));
        }
        return 0;
    }

    /** A raw TCP route has no URL of its own; it is assumed to carry plain HTTP. */
    private static String url(Session session, Doc endpoint) {
        if (!endpoint.str("url").isEmpty()) {
            return endpoint.str("url");
        }
        long port = endpoint.number("listen_port");
        if (endpoint.str("kind").equals("tls_passthrough")) {
            return "https://" + endpoint.str("hostname") + (port == 443 ? "" : ":" + port);
        }
        String host = endpoint.list("addresses").stream()
                .flatMap(address -> address.text().stream())
                .map(address -> address.contains(":") ? "[" + address + "]" : address)
                .findFirst()
                .orElseGet(() -> serverHost(session));
        return "http://" + host + (port == 80 ? "" : ":" + port);
    }

    /** The best guess for an edge that announces no address. A raw route listens on IPv6. */
    private static String serverHost(Session session) {
        String host = URI.create(session.api().server()).getHost();
        return host.equals("localhost") || host.startsWith("127.") ? "[::1]" : host;
    }
}
