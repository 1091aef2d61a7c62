package dev.vt.cli.network;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt envs ipv4}: allocates, shows and releases an environment's public IPv4 address. */
final class Ipv4Commands {
    private Ipv4Commands() {}

    private static String path(Session session) {
        return session.target().envPath() + "/ipv4";
    }

    private static List<Receipt.Next> next(Session session) {
        return List.of(new Receipt.Next(
                "endpoints",
                "vt routes endpoints list --env " + session.target().env().str("name")));
    }

    @Command(name = "status", description = "Show the IPv4 address of the environment")
    static final class Status extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc ipv4 = session.api().get(path(session), "reading the IPv4 address");
            if (session.globals().isJson()) {
                session.print("vt.ipv4/v1", "item", ipv4);
            } else {
                session.out().println(ipv4.flag("enabled") ? ipv4.str("address") : "off: vt envs ipv4 enable");
            }
            return 0;
        }
    }

    @Command(
            name = "enable",
            description = "Allocate an IPv4 address for the environment; routes with --ipv4 are served on it")
    static final class Enable extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc response = session.change(
                    "PUT",
                    path(session),
                    null,
                    "allocating an IPv4 address for " + session.target().label());
            new Receipt(
                            "IPv4 address " + response.get("resource").str("address"),
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            next(session))
                    .print(session);
            return 0;
        }
    }

    @Command(name = "disable", description = "Release the IPv4 address; enabling it again may allocate a different one")
    static final class Disable extends VtCommand {
        @Option(names = "--force", description = "Release the address even if routes require it (operators only)")
        private boolean force;

        @Override
        protected int run(Session session) {
            String env = session.target().env().str("name");
            Confirm.byTyping(
                    session,
                    env,
                    "release the IPv4 address of " + session.target().label());
            Doc response = session.change(
                    "DELETE",
                    path(session) + (force ? "?force=true" : ""),
                    null,
                    "releasing the IPv4 address of " + session.target().label());
            new Receipt(
                            "released the IPv4 address",
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            next(session))
                    .print(session);
            return 0;
        }
    }
}
