package dev.vt.cli.node;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt nodes tokens create}: creates a single-use enrollment token and prints it once. */
@Command(name = "create", description = "Create a single-use token that enrolls one machine; it is printed only once")
@SuppressWarnings("NullAway.Init")
final class TokenCreateCommand extends VtCommand {
    @Option(
            names = "--kind",
            paramLabel = "KIND",
            description = "Kind of machine: node, edge or server (default: node)")
    private String kind = "node";

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            description = "Token lifetime, at most 24h (default: 1h)",
            defaultValue = "1h")
    private String expires;

    @Option(names = "--label", paramLabel = "K=V", description = "Label for the new node; repeatable")
    private Map<String, String> labels = Map.of();

    @Override
    protected int run(Session session) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("kind", kind);
        body.put("expires_in_seconds", Durations.parse("--expires", expires).toSeconds());
        if (!labels.isEmpty()) {
            body.put("labels", labels);
        }
        Doc response = session.change("POST", "/v1/enrollment-tokens", body, "creating an enrollment token");
        String secret = response.str("secret");
        if (session.globals().isIds()) {
            session.out().println(secret);
            return 0;
        }
        new Receipt(
                        "created an enrollment token for " + (kind.equals("edge") ? "an " : "a ") + kind,
                        "",
                        response,
                        session.idempotencyKey(),
                        List.of())
                .print(session.out(), session.globals().isJson(), false);
        if (!session.globals().isJson() && !secret.isEmpty()) {
            session.out().println("      token     " + secret);
            session.out().println("      next      " + joining(session, secret));
            if (kind.equals("server")) {
                session.out()
                        .println("      or        with the package, run on a server: sudo vt setup --add-servers 1");
            }
        }
        return 0;
    }

    /** The command includes the CA fingerprint, with which the machine authenticates the cluster before it sends the token. */
    private String joining(Session session, String secret) {
        if (kind.equals("server")) {
            return "vt server join --token-file FILE --server HOST:PORT --ca ca.pem --master-key master.key --name NAME --data-dir DIR";
        }
        String fingerprint =
                session.api().get("/v1/cluster", "reading the CA fingerprint").str("ca_fingerprint");
        List<String> addresses = session.api().list("/v1/servers", "reading the server's address").stream()
                .flatMap(server -> server.list("addresses").stream())
                .flatMap(address -> address.text().stream())
                .toList();
        String server = grpcAddress(addresses, URI.create(session.server()).getHost());
        return Text.safe(JoinCommand.of(secret, kind, server, "sha256:" + fingerprint));
    }

    /**
     * A server in Raft mode has a {@code grpc://} URL. One in direct mode has {@code host:port}, where the host is a
     * wildcard unless the server advertises one.
     */
    static String grpcAddress(List<String> addresses, String apiHost) {
        for (String address : addresses) {
            if (address.startsWith("grpc://")) {
                return address.substring("grpc://".length());
            }
        }
        String direct = addresses.stream()
                .filter(address -> !address.contains("://"))
                .findFirst()
                .orElse(":8441");
        int colon = direct.lastIndexOf(':');
        String host = direct.substring(0, colon).replaceAll("[\\[\\]]", "");
        boolean wildcard = host.matches("[0:.]*");
        return (wildcard ? apiHost : host.contains(":") ? "[" + host + "]" : host) + direct.substring(colon);
    }
}
