package dev.vt.control.network.certificate;

import dev.vt.control.cluster.config.section.AcmeSection;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Hostname;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The source of a hostname's managed certificate. */
sealed interface Issuer {
    /** @param fingerprint of the CA that currently signs; it changes when the CA is rotated */
    record ClusterCa(String fingerprint) implements Issuer {}

    /** The hostname needs no certificate of its own, because the cluster has one for this wildcard. */
    record Covered(String wildcard) implements Issuer {}

    record Acme(String hostname, AcmeLimits limits) implements Issuer {
        AcmeSection config() {
            return limits.config();
        }

        /** Whether the current certificate is from this CA, which then does not count the next one as new. */
        boolean isRenewal(CertificateState state) {
            CertificateEvent.Issued current = state.current();
            return current != null && current.origin().equals(config().directory());
        }

        /** Changes with every setting that can make a failed attempt succeed. */
        String settings() {
            return shortDigest(String.join("\n", config().directory(), config().email(), config().trustedCa()));
        }
    }

    /** Identifies an ACME directory in the key of a side record. */
    static String directoryId(String directory) {
        return shortDigest(directory);
    }

    private static String shortDigest(String text) {
        return Digests.sha256Hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }

    /** @param detail why no certificate is requested, and what to do instead */
    record None(String reasonCode, String detail) implements Issuer {}

    /**
     * The facts that decide the issuer of every hostname at one moment.
     *
     * @param development whether this server runs with {@code --dev}
     * @param serverNames the names under which clients and machines reach the servers, in lower case
     * @param wildcard null unless the cluster has a valid wildcard certificate
     */
    record Policy(
            AcmeLimits limits,
            boolean development,
            String caFingerprint,
            Set<String> serverNames,
            @Nullable ValidWildcard wildcard) {
        private static final List<String> LOCAL = List.of("localhost", "local", "internal", "home.arpa");

        /** Reserved by RFC 2606, or by convention: no public CA issues for them. */
        private static final List<String> RESERVED =
                List.of("test", "example", "invalid", "localdomain", "example.com", "example.net", "example.org");

        public Policy {
            serverNames = Set.copyOf(serverNames);
        }

        AcmeSection acme() {
            return limits.config();
        }

        Issuer issuer(Certificate certificate) {
            return certificate.isClusterWide()
                    ? ownIssuer(
                            certificate.hostname(),
                            "upload a certificate: vt certs wildcard upload --cert FILE --key FILE")
                    : issuer(certificate.hostname());
        }

        /** Returns the issuer for the hostname of a route or of the API. */
        Issuer issuer(String hostname) {
            return wildcard != null && wildcard.covers(hostname) && !wildcard.expiresSoon()
                    ? new Covered(wildcard.certificate().hostname())
                    : ownIssuer(hostname);
        }

        /** Returns the certificate that edges serve for a hostname: the cluster's wildcard, or else its own. */
        Certificate served(Certificate own) {
            return wildcard != null && own.state().current() == null && wildcard.covers(own.hostname())
                    ? wildcard.certificate()
                    : own;
        }

        private Issuer ownIssuer(String hostname) {
            boolean isWildcard = Hostname.isWildcard(hostname);
            String upload = "upload a certificate: vt certs upload " + (isWildcard ? "'" + hostname + "'" : hostname)
                    + " --cert FILE --key FILE";
            return isWildcard && !isLocal(hostname)
                    ? new None("wildcard", "vt orders a wildcard certificate only for the app domain; " + upload)
                    : ownIssuer(hostname, upload);
        }

        /** @param upload the advice if there is no issuer */
        private Issuer ownIssuer(String hostname, String upload) {
            if (isLocal(hostname)) {
                // Everything that trusts the cluster's CA would accept this certificate as the server's.
                return serverNames.stream().anyMatch(name -> UploadedCertificate.covers(hostname, name))
                        ? new None(
                                "server_name",
                                hostname + (Hostname.isWildcard(hostname) ? " covers" : " is")
                                        + " a name of the cluster's servers; choose another hostname")
                        : new ClusterCa(caFingerprint);
            }
            if (isIsolated()) {
                return new None(
                        "acme_disabled",
                        "a development server does not contact the default ACME directory; use a name under .localhost, set acme.directory, or "
                                + upload);
            }
            if (usesDefaultDirectory() && isUnder(hostname, RESERVED)) {
                return new None(
                        "name_not_public",
                        "public CAs issue no certificate for the reserved name " + hostname
                                + "; use a domain that you own, set acme.directory to a private CA, or " + upload);
            }
            return new Acme(hostname, limits);
        }

        /** Whether the DNS records of a hostname are looked up. */
        boolean checksDns(Certificate certificate) {
            if (certificate.isClusterWide()) {
                return certificate.state().managed() && issuer(certificate) instanceof Acme;
            }
            String hostname = certificate.hostname();
            return !isLocal(hostname)
                    && !Hostname.isWildcard(hostname)
                    && (!acme().dnsServer().isEmpty() || ownIssuer(hostname) instanceof Acme);
        }

        static boolean isLocal(String hostname) {
            return isUnder(hostname, LOCAL);
        }

        private boolean isIsolated() {
            return development && usesDefaultDirectory();
        }

        private boolean usesDefaultDirectory() {
            return acme().directory().equals(AcmeSection.DEFAULT_DIRECTORY);
        }

        private static boolean isUnder(String hostname, List<String> domains) {
            return domains.stream().anyMatch(domain -> hostname.equals(domain) || hostname.endsWith("." + domain));
        }
    }
}
