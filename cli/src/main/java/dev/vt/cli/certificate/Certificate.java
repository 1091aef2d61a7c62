package dev.vt.cli.certificate;

import dev.vt.cli.core.Session;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.ArrayList;
import java.util.List;

/**
 * A certificate as the server reports it.
 *
 * @param envId empty for the cluster's wildcard
 */
record Certificate(
        String id,
        String envId,
        String hostname,
        String state,
        boolean managed,
        String coveredBy,
        String source,
        String issuer,
        String serial,
        String fingerprint,
        String notBefore,
        String notAfter,
        String nextAttemptAt,
        String reasonCode,
        String detail,
        Dns dns,
        long edges,
        long edgesCurrent) {

    record Dns(String status, String detail, List<DnsRecord> records) {}

    record DnsRecord(String name, String type, String value, String status) {}

    String describeCommand() {
        return envId.isEmpty() ? "vt certs wildcard show" : "vt certs describe " + hostname;
    }

    private String renewCommand() {
        return envId.isEmpty() ? "vt certs wildcard renew" : "vt certs renew " + hostname;
    }

    String issuerName() {
        return issuer.replaceFirst("^(?:.*, )?CN=([^,]+).*$", "$1");
    }

    /** Returns the problems and suggested actions; empty if there are none. */
    List<String> advice() {
        List<String> lines = new ArrayList<>(List.of(detail, dns.detail()));
        lines.removeIf(String::isEmpty);
        if (envId.isEmpty() && state.equals("pending") && dns.detail().isEmpty()) {
            dns.records().stream()
                    .filter(record -> !record.status().equals("ok"))
                    .forEach(record -> lines.add("the order needs the DNS record \"" + record.name() + " "
                            + record.type() + " " + record.value() + "\", and UDP port 53 of the edges open"));
        }
        if (!reasonCode.isEmpty() && !nextAttemptAt.isEmpty()) {
            lines.add("next attempt at " + Text.time(nextAttemptAt)
                    + (reasonCode.equals("rate_limited") ? "" : ", or now with: " + renewCommand()));
        }
        return lines;
    }

    void print(Session session) {
        session.out().println("certificate " + Text.safe(hostname));
        line(session, "id", id);
        line(session, "state", state);
        line(session, "covered by", coveredBy);
        line(session, "source", source);
        line(session, "issuer", issuer);
        line(session, "serial", serial);
        line(session, "fingerprint", fingerprint);
        line(session, "valid from", Text.time(notBefore));
        line(session, "expires", Text.time(notAfter));
        if (reasonCode.isEmpty() && coveredBy.isEmpty()) {
            line(session, "renews", managed ? Text.time(nextAttemptAt) : "not automatically");
        }
        line(session, "edges", edgesCurrent + " of " + edges + " serve it");
        line(session, "dns", dns.status());
        if (!dns.records().isEmpty()) {
            Table table = new Table("NAME", "TYPE", "VALUE", "STATUS");
            dns.records().forEach(record -> table.row(record.name(), record.type(), record.value(), record.status()));
            table.print(session.out(), "    ", session.width());
        }
        advice().forEach(text -> line(session, "note", text));
    }

    private static void line(Session session, String label, String value) {
        if (!value.isEmpty()) {
            session.out().println("  " + label + ": " + Text.safe(value));
        }
    }
}
