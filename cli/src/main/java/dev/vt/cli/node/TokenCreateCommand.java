package dev.vt.cli.node;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt tokens create}: creates a single-use enrollment token and prints it once. */
@Command(name = "create", description = "Create a single-use token that enrolls one machine; it is printed only once")
@SuppressWarnings("NullAway.Init")
final class TokenCreateCommand extends VtCommand {
    @Option(
            names = "--kind",
            required = true,
            paramLabel = "KIND",
            description = "Kind of machine: node, edge or server")
    private String kind;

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
        new Receipt("created an enrollment token for a " + kind, "", response, session.idempotencyKey(), List.of())
                .print(session.out(), session.globals().isJson(), false);
        if (!session.globals().isJson() && !secret.isEmpty()) {
            session.out().println("      token     " + secret);
            session.out().println("      next      " + joining(session));
        }
        return 0;
    }

    /**
     * Returns the enrollment command. For nodes and edges it includes the CA fingerprint, with which the machine
     * authenticates the cluster before it sends the token.
     */
    private String joining(Session session) {
        if (kind.equals("server")) {
            return "vt server join --token-file FILE --server HOST:PORT --ca ca.pem --master-key master.key --name NAME --data-dir DIR";
        }
        String fingerprint =
                session.api().get("/v1/cluster", "reading the CA fingerprint").str("ca_fingerprint");
        return "vt " + (kind.equals("edge") ? "edge" : "agent")
                + " enroll --token-file FILE --server HOST:PORT --ca-file sha256:" + fingerprint
                + " --name NAME --data-dir DIR";
    }
}
