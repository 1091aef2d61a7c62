package dev.vt.control.crypto.ca;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The authorities in force at one moment: one issues, and while it changes another is trusted beside it (SC-7).
 *
 * @param trusted the certificate of the one that issues first
 */
public record AuthoritySet(CertificateAuthority issuer, List<X509Certificate> trusted) {
    public AuthoritySet {
        trusted = List.copyOf(trusted);
    }

    /** One that does not change. */
    public static AuthoritySet of(CertificateAuthority only) {
        return new AuthoritySet(only, List.of(only.certificate()));
    }

    /** Whether one of them signed a certificate, be it over or not. */
    public boolean signed(X509Certificate certificate) {
        return trusted.stream().anyMatch(authority -> CertificateAuthority.signed(authority, certificate));
    }

    /** SHA-256 of each, in order. */
    public List<String> fingerprints() {
        return trusted.stream().map(CertificateAuthority::fingerprint).toList();
    }

    /** What clients trust. */
    public String pem() {
        return trusted.stream().map(CertificateAuthority::pem).collect(Collectors.joining());
    }
}
