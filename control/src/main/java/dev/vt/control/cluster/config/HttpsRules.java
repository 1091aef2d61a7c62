package dev.vt.control.cluster.config;

import dev.vt.control.cluster.config.ConfigSchema.Violation;
import dev.vt.control.cluster.config.section.AcmeSection;
import dev.vt.control.cluster.config.section.PortRange;
import dev.vt.kernel.AddressBlock;
import dev.vt.kernel.Hostname;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Validates the keys of HTTP routes and their certificates. Pure. */
final class HttpsRules {
    private static final String HOST = "(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9.-]+)(:[0-9]{1,5})?";

    private HttpsRules() {}

    static List<Violation> violations(ClusterConfig config) {
        List<Violation> out = new ArrayList<>();
        String domain = config.edge().appDomain();
        check(
                out,
                domain.isEmpty() || Hostname.normalize("app." + domain).equals(Optional.of("app." + domain)),
                "edge.app_domain",
                "must be a domain in lower case, such as apps.example.com, without a wildcard or a trailing dot");
        check(out, config.edge().httpPort() != 443, "edge.http_port", "must not be 443, which is for TLS");
        check(
                out,
                config.edge().sharedPorts().stream().map(PortRange::parse).allMatch(PortRange::isValid),
                "edge.shared_ports",
                "must be ports or ascending ranges from 1 to 65535, such as 53 or 1024-65535");
        check(
                out,
                config.edge().trustedProxies().stream()
                        .allMatch(entry -> AddressBlock.isValid(entry)
                                && AddressBlock.parse(entry).prefix() > 0),
                "edge.trusted_proxies",
                "must be addresses or CIDR blocks of the proxies, such as 192.0.2.0/24, and not the whole internet");
        check(
                out,
                config.ci().trustedCa().isEmpty() || isCertificates(config.ci().trustedCa()),
                "ci.trusted_ca",
                "must be the PEM text of certificates, without a key: ci.trusted_ca=\"$(cat ca.pem)\"");
        AcmeSection acme = config.acme();
        check(
                out,
                acme.directory().matches("https://" + HOST + "(/[A-Za-z0-9._~/-]*)?"),
                "acme.directory",
                "must be an https URL, such as https://ca.example.com/acme/directory");
        check(
                out,
                acme.email().matches("([A-Za-z0-9._+-]+@[A-Za-z0-9.-]+)?"),
                "acme.email",
                "must be one email address, such as ops@example.com");
        check(
                out,
                acme.trustedCa().isEmpty() || isCertificates(acme.trustedCa()),
                "acme.trusted_ca",
                "must be the PEM text of certificates, without a key: acme.trusted_ca=\"$(cat ca.pem)\"");
        check(
                out,
                acme.dnsServer().matches("(" + HOST + ")?"),
                "acme.dns_server",
                "must be HOST, HOST:PORT or [IPV6]:PORT");
        return out;
    }

    private static boolean isCertificates(String pem) {
        try {
            return !pem.contains("PRIVATE KEY")
                    && !CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                            .isEmpty();
        } catch (CertificateException malformed) {
            return false;
        }
    }

    private static void check(List<Violation> out, boolean holds, String path, String message) {
        if (!holds) {
            out.add(new Violation("invalid", path, message, null));
        }
    }
}
