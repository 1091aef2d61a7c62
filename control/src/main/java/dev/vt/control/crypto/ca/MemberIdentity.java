package dev.vt.control.crypto.ca;

import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * The identity in a verified client certificate.
 *
 * @param kind {@code node}, {@code edge} or {@code server}
 */
public record MemberIdentity(String kind, String id) {
    private static final Map<String, String> PREFIXES = Map.of("node", "node_", "edge", "edge_", "server", "srv_");

    /** Returns empty if the subject is not of the form that {@link CertificateAuthority#signMember} writes. */
    public static Optional<MemberIdentity> of(X509Certificate certificate) {
        String kind = "";
        String id = "";
        try {
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                switch (part.getType()) {
                    case "OU" -> kind = String.valueOf(part.getValue());
                    case "CN" -> id = String.valueOf(part.getValue());
                    default -> {}
                }
            }
        } catch (InvalidNameException e) {
            return Optional.empty();
        }
        return id.startsWith(PREFIXES.getOrDefault(kind, "?"))
                ? Optional.of(new MemberIdentity(kind, id))
                : Optional.empty();
    }
}
