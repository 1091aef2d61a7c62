package dev.vt.cli.certificate;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.manifest.Hostnames;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The read-only {@code vt certs} commands. */
final class CertCommands {
    private CertCommands() {}

    static String collection(Session session) {
        return session.target().envPath() + "/certificates";
    }

    /** The path of a certificate, by a hostname in any spelling or by the URL of its route. */
    static String path(Session session, String given) {
        String host = given.replaceFirst("^https?://", "").replaceFirst("[:/].*", "");
        return collection(session) + "/"
                + Hostnames.normalizeOrWildcard(host)
                        .orElseThrow(() -> new CliException(CliError.usage(
                                "hostname_invalid",
                                "'" + given + "' is not the hostname of a route",
                                "vt certs list")));
    }

    @Command(name = "list", description = "List the environment's certificates and any problems")
    static final class ListAll extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list(collection(session), "listing certificates").stream()
                    .sorted(Comparator.comparing(
                            item -> item.as(Certificate.class).hostname()))
                    .toList();
            session.printList("certificate", items, Certificate.class, certificates -> {
                Table table = new Table("HOSTNAME", "STATE", "SOURCE", "ISSUER", "EXPIRES", "DNS");
                certificates.forEach(each -> table.row(
                        each.hostname(),
                        each.state(),
                        each.coveredBy().isEmpty() ? each.source() : each.coveredBy(),
                        each.issuerName(),
                        Text.time(each.notAfter()),
                        each.dns().status()));
                table.print(session.out(), session.width());
                for (Certificate each : certificates) {
                    if (!each.advice().isEmpty()) {
                        session.out().println();
                        session.out().println(Text.safe(each.hostname()) + ":");
                        each.advice().forEach(line -> session.out().println("  " + Text.safe(line)));
                    }
                }
                if (items.isEmpty()) {
                    session.err().println("no certificates: each hostname with a route of kind http gets one");
                }
            });
            return 0;
        }
    }

    @Command(name = "describe", description = "Show a certificate and the DNS records that its hostname needs")
    @SuppressWarnings("NullAway.Init")
    static final class Describe extends VtCommand {
        @Parameters(paramLabel = "HOST", description = "Hostname of an HTTP route")
        private String host;

        @Override
        protected int run(Session session) {
            Doc item = session.api().get(path(session, host), "reading the certificate of " + host);
            if (session.globals().isJson()) {
                session.print("vt.certificate/v1", "item", item);
            } else if (session.globals().isIds()) {
                session.out().println(item.as(Certificate.class).id());
            } else {
                item.as(Certificate.class).print(session);
            }
            return 0;
        }
    }

    @Command(
            name = "ca",
            description = "Print the cluster's CA, which clients must trust for local names such as *.localhost")
    static final class Ca extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc ca = session.api().get("/v1/ca", "reading the cluster's CA");
            if (session.globals().isJson()) {
                session.print("vt.ca/v1", "item", ca);
            } else {
                session.out().print(ca.str("certificates"));
            }
            return 0;
        }
    }
}
