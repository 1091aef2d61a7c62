package dev.vt.control.crypto.ca;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The CAs that are active at one moment: the issuer, and during a rotation a second trusted CA.
 *
 * @param trusted the trusted CA certificates, the issuer's first
 */
public record AuthoritySet(CertificateAuthority issuer, List<X509Certificate> trusted) {
    public AuthoritySet {
        trusted = List.copyOf(trusted);
    }

    /** Returns a set with a single CA. */
    public static AuthoritySet of(CertificateAuthority only) {
        return new AuthoritySet(only, List.of(only.certificate()));
    }

    /** Returns whether a trusted CA signed the certificate. Expiry is not checked. */
    public boolean signed(X509Certificate certificate) {
        return trusted.stream().anyMatch(authority -> CertificateAuthority.signed(authority, certificate));
    }

    /** Returns the SHA-256 of each trusted certificate, in order. */
    public List<String> fingerprints() {
        return trusted.stream().map(CertificateAuthority::fingerprint).toList();
    }

    /** Returns the PEM bundle that clients must trust. */
    public String pem() {
        return trusted.stream().map(CertificateAuthority::pem).collect(Collectors.joining());
    }
}
