package dev.vt.cli.network;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt envs network-policies create}: opens a port of this environment to another one. */
@Command(
        name = "create",
        description = "Allow another environment to connect to a TCP port of this environment's instances")
@SuppressWarnings("NullAway.Init")
final class NetworkPolicyCreateCommand extends VtCommand {
    @Option(
            names = "--from",
            paramLabel = "ENV",
            required = true,
            description = "Source environment: a name in the same app, APP/ENV, or an ID")
    private String from;

    @Option(names = "--port", paramLabel = "N", required = true, description = "TCP port to open")
    private int port;

    @Override
    protected int run(Session session) {
        Doc source = source(session);
        Doc response = session.change(
                "POST",
                NetworkCli.NETWORK_POLICY.collection().apply(session.target()),
                Map.of("from_env_id", source.str("id"), "port", port),
                "opening port " + port + " of " + session.target().label());
        new Receipt(
                        "opened port " + port + " to " + from,
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next(
                                "list",
                                "vt envs network-policies list --env "
                                        + session.target().env().str("name"))))
                .print(session);
        return 0;
    }

    private Doc source(Session session) {
        Target target = session.target();
        if (Target.isId(from)) {
            return session.api().get(target.orgPath() + "/envs/" + from, "reading env " + from);
        }
        int slash = from.indexOf('/');
        String app = slash < 0
                ? target.app().str("id")
                : Target.lookUp(
                                session.api(),
                                "app",
                                from.substring(0, slash),
                                ApiClient.path(target.orgPath() + "/apps"))
                        .str("id");
        return Target.lookUp(
                session.api(), "env", from.substring(slash + 1), target.orgPath() + "/apps/" + app + "/envs");
    }
}
