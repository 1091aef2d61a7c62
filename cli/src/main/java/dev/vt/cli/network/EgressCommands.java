package dev.vt.cli.network;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt envs egress}: shows and sets an environment's outbound traffic policy. */
final class EgressCommands {
    private EgressCommands() {}

    @Command(name = "show", description = "Show which external addresses the environment's instances may reach")
    static final class Show extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc egress = session.api().get(session.target().envPath() + "/egress", "reading the egress policy");
            if (session.globals().isJson()) {
                session.print("vt.egress/v1", "item", egress);
                return 0;
            }
            print(session, egress);
            Doc effective = egress.get("effective");
            if (!effective.str("mode").equals(egress.str("mode"))
                    || effective.list("rules").size() != egress.list("rules").size()) {
                session.out().println("restricted by the cluster; effective policy:");
                print(session, effective);
            }
            Doc traffic = egress.get("traffic");
            session.out()
                    .println("traffic: sent " + mebibytes(traffic.number("sent_bytes")) + ", received "
                            + mebibytes(traffic.number("received_bytes")) + ", in " + traffic.number("flows")
                            + " connections since the agents of its nodes started");
            return 0;
        }

        private static String mebibytes(long bytes) {
            return (bytes + (1 << 19) >> 20) + " MiB";
        }

        private static void print(Session session, Doc egress) {
            session.out().println(egress.str("mode") + (isIpv6Only(egress) ? ", IPv6 only" : ""));
            egress.list("rules")
                    .forEach(rule -> session.out()
                            .println("  " + rule.as(EgressRule.class).readableCidr() + " port " + rule.str("port")));
        }

        private static boolean isIpv6Only(Doc egress) {
            return egress.str("ipv4").equals("off") && !egress.str("mode").equals("none");
        }
    }

    @Command(name = "set", description = "Set the egress policy; open connections that it forbids are closed")
    @SuppressWarnings("NullAway.Init")
    static final class SetMode extends VtCommand {
        @Parameters(paramLabel = "MODE", description = "Egress mode: internet, none, or list (with --allow)")
        private String mode;

        @Option(
                names = "--allow",
                paramLabel = "PREFIX:PORT",
                description =
                        "Destination to allow in list mode, such as 192.0.2.0/24:443 or [2001:db8::/32]:443; repeatable")
        private List<String> allowed = List.of();

        @Option(names = "--ipv4", description = "Allow IPv4 destinations; this is the default")
        private boolean ipv4;

        @Option(names = "--no-ipv4", description = "Allow only IPv6 destinations")
        private boolean noIpv4;

        @Override
        protected int run(Session session) {
            List<Map<String, Object>> rules = new ArrayList<>();
            for (String each : allowed) {
                rules.add(EgressRule.parse(each)
                        .orElseThrow(() ->
                                usage("expected PREFIX:PORT, with an IPv6 prefix in brackets, got '" + each + "'"))
                        .body());
            }
            if (ipv4 && noIpv4) {
                throw usage("--ipv4 and --no-ipv4 exclude each other");
            }
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("mode", mode);
            if (!rules.isEmpty()) {
                body.put("rules", rules);
            }
            if (ipv4 || noIpv4) {
                body.put("ipv4", ipv4 ? "nat64" : "off");
            }
            Doc response = session.change(
                    "PUT",
                    session.target().envPath() + "/egress",
                    body,
                    "setting the egress policy of " + session.target().label());
            new Receipt(
                            "set egress to " + mode,
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next(
                                    "show",
                                    "vt envs egress show --env "
                                            + session.target().env().str("name"))))
                    .print(session);
            return 0;
        }
    }
}
