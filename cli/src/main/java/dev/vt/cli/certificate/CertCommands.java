package dev.vt.cli.certificate;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.manifest.Hostnames;
import java.util.ArrayList;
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

    /** Returns the problems and suggested actions for a certificate; empty if there are none. */
    static List<String> advice(Doc certificate) {
        List<String> lines = new ArrayList<>();
        certificate.get("detail").text().ifPresent(lines::add);
        certificate.at("dns.detail").text().ifPresent(lines::add);
        if (!certificate.str("reason_code").isEmpty()
                && !certificate.str("next_attempt_at").isEmpty()) {
            lines.add("next attempt at " + Text.time(certificate.str("next_attempt_at"))
                    + (certificate.str("reason_code").equals("rate_limited")
                            ? ""
                            : ", or now with: vt certs renew " + certificate.str("hostname")));
        }
        return lines;
    }

    private static String issuer(Doc certificate) {
        return certificate.str("issuer").replaceFirst("^(?:.*, )?CN=([^,]+).*$", "$1");
    }

    @Command(name = "list", description = "List the environment's certificates and any problems")
    static final class ListAll extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list(collection(session), "listing certificates").stream()
                    .sorted(Comparator.comparing(item -> item.str("hostname")))
                    .toList();
            session.printList("certificate", items, () -> {
                Table table = new Table("HOSTNAME", "STATE", "SOURCE", "ISSUER", "EXPIRES", "DNS");
                items.forEach(item -> table.row(
                        item.str("hostname"),
                        item.str("state"),
                        item.str("source"),
                        issuer(item),
                        Text.time(item.str("not_after")),
                        item.str("dns.status")));
                table.print(session.out(), session.width());
                for (Doc item : items) {
                    if (!advice(item).isEmpty()) {
                        session.out().println();
                        session.out().println(Text.safe(item.str("hostname")) + ":");
                        advice(item).forEach(line -> session.out().println("  " + Text.safe(line)));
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
                session.out().println(item.str("id"));
            } else {
                print(session, item);
            }
            return 0;
        }

        private static void print(Session session, Doc item) {
            session.out().println("certificate " + Text.safe(item.str("hostname")));
            for (String field : List.of("id", "state", "source", "issuer", "serial", "fingerprint")) {
                line(session, field, item.str(field));
            }
            line(session, "valid from", Text.time(item.str("not_before")));
            line(session, "expires", Text.time(item.str("not_after")));
            if (item.str("reason_code").isEmpty()) {
                line(
                        session,
                        "renews",
                        item.flag("managed") ? Text.time(item.str("next_attempt_at")) : "not automatically");
            }
            line(session, "edges", item.str("edges_current") + " of " + item.str("edges") + " serve it");
            line(session, "dns", item.str("dns.status"));
            List<Doc> records = item.get("dns").list("records");
            if (!records.isEmpty()) {
                Table table = new Table("NAME", "TYPE", "VALUE", "STATUS");
                records.forEach(record ->
                        table.row(record.str("name"), record.str("type"), record.str("value"), record.str("status")));
                table.print(session.out(), "    ", session.width());
            }
            advice(item).forEach(text -> line(session, "note", text));
        }

        private static void line(Session session, String label, String value) {
            if (!value.isEmpty()) {
                session.out().println("  " + label + ": " + Text.safe(value));
            }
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
