package dev.vt.control.network.certificate;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.control.network.certificate.CertificateEvent.ChallengePublished;
import dev.vt.control.network.certificate.CertificateEvent.DnsChecked;
import dev.vt.control.network.certificate.DnsAdvice.Status;
import dev.vt.kernel.Hostname;
import java.util.List;
import java.util.stream.Stream;

/** The NS record that lets the edges answer the DNS-01 challenge of the cluster's wildcard certificate (ADR 207). Pure. */
record Delegation(Certificate wildcard) {
    String name() {
        return "_acme-challenge." + Hostname.withoutWildcard(wildcard.hostname());
    }

    /** The wildcard record of the app domain already points this name at the edges. */
    String nameServer() {
        return "ns." + Hostname.withoutWildcard(wildcard.hostname());
    }

    /** A TXT value that edges always serve, so that the delegation can be checked between orders. */
    String marker() {
        return wildcard.id();
    }

    EdgeCertificates.Zone zone(List<String> edgeAddresses) {
        Stream<String> challenge =
                Stream.ofNullable(wildcard.state().challenge()).map(ChallengePublished::keyAuthorization);
        return new EdgeCertificates.Zone(
                name(),
                nameServer(),
                Stream.concat(Stream.of(marker()), challenge).toList(),
                edgeAddresses);
    }

    DnsAdvice advice() {
        DnsChecked checked = wildcard.state().dns();
        Status status = checked == null ? Status.UNCHECKED : checked.correct() ? Status.OK : Status.MISSING;
        return new DnsAdvice(
                status,
                List.of(new DnsAdvice.Entry("NS", name(), nameServer(), status)),
                status == Status.MISSING
                        ? "the server's lookup of " + name() + " did not reach an edge; add \"" + name() + " NS "
                                + nameServer() + "\", check that " + nameServer()
                                + " points at the edges, and open their UDP port 53"
                        : null);
    }
}
