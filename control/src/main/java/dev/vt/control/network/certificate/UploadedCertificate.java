package dev.vt.control.network.certificate;

import static dev.vt.control.network.certificate.PemBlocks.invalid;

import dev.vt.control.crypto.ca.CertificateAuthority.Identity;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks a certificate that a user supplies, so that edges serve only what clients can accept. Pure. */
final class UploadedCertificate {
    private static final int MAX_CHAIN = 10;
    private static final int DNS_NAME = 2;
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final String REISSUE = "ask the CA for a new certificate";

    private UploadedCertificate() {}

    /**
     * @return the key with its chain, leaf first, whatever the order in the text
     * @throws ProblemException {@code invalid_argument} with the cause and a fix
     */
    static Identity check(String hostname, String certificatePem, String keyPem, Instant now) {
        List<X509Certificate> given = PemBlocks.certificates(certificatePem);
        if (given.size() > MAX_CHAIN) {
            throw invalid(
                    "the file has " + given.size() + " certificates",
                    "give only the certificate and its intermediates, at most " + MAX_CHAIN);
        }
        PrivateKey key = PemBlocks.privateKey(keyPem);
        if (!Set.of("RSA", "EC").contains(key.getAlgorithm())) {
            throw invalid(
                    "the key is of type " + key.getAlgorithm() + ", which browsers do not accept",
                    "use an RSA or ECDSA key");
        }
        X509Certificate leaf = given.stream()
                .filter(certificate -> CertificateKeys.matches(key, certificate))
                .findFirst()
                .orElseThrow(() -> invalid(
                        "the private key does not belong to the certificate",
                        "give the key from which the certificate request was made"));
        checkStrength(leaf);
        checkPurpose(hostname, leaf);
        if (now.isAfter(leaf.getNotAfter().toInstant())) {
            throw invalid("the certificate expired at " + leaf.getNotAfter().toInstant(), REISSUE);
        }
        if (now.isBefore(leaf.getNotBefore().toInstant())) {
            throw invalid(
                    "the certificate is not valid before " + leaf.getNotBefore().toInstant(),
                    "upload it after that time");
        }
        return new Identity(key, chain(leaf, given, now));
    }

    /** RFC 9525: a wildcard stands for exactly one label, the leftmost. */
    static boolean covers(String name, String hostname) {
        String pattern = name.toLowerCase(Locale.ROOT);
        return pattern.equals(hostname) || pattern.equals("*" + hostname.substring(hostname.indexOf('.')));
    }

    private static void checkStrength(X509Certificate leaf) {
        boolean weak = switch (leaf.getPublicKey()) {
            case RSAPublicKey rsa -> rsa.getModulus().bitLength() < 2048;
            case ECPublicKey ec ->
                !Set.of(256, 384).contains(ec.getParams().getOrder().bitLength());
            default -> true;
        };
        if (weak) {
            throw invalid(
                    "browsers do not accept the certificate's key",
                    "use RSA with 2048 bits or more, or ECDSA on P-256 or P-384");
        }
    }

    private static void checkPurpose(String hostname, X509Certificate leaf) {
        try {
            List<String> names =
                    Objects.requireNonNullElse(leaf.getSubjectAlternativeNames(), List.<List<?>>of()).stream()
                            .filter(name -> name.getFirst().equals(DNS_NAME))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
            if (names.isEmpty()) {
                throw invalid(
                        "the certificate has no DNS name in its subject alternative names, and browsers ignore the common name",
                        "create it with: -addext subjectAltName=DNS:" + hostname);
            }
            if (names.stream().noneMatch(name -> covers(name, hostname))) {
                throw invalid(
                        "the certificate is not valid for " + hostname + ", only for "
                                + names.stream().limit(10).collect(Collectors.joining(", ")),
                        "use a certificate for this name; a wildcard covers exactly one label");
            }
            List<String> usages = leaf.getExtendedKeyUsage();
            if (usages != null && !usages.contains(SERVER_AUTH) && !usages.contains(ANY_USAGE)) {
                throw invalid(
                        "the certificate is not for TLS servers: its extended key usage lacks serverAuth", REISSUE);
            }
        } catch (CertificateParsingException e) {
            throw invalid("the extensions of the certificate are damaged", REISSUE);
        }
    }

    private static List<X509Certificate> chain(X509Certificate leaf, List<X509Certificate> given, Instant now) {
        List<X509Certificate> chain = new ArrayList<>(List.of(leaf));
        // The list grows while it is walked: each certificate is followed by those that signed it, which cross-signing
        // makes several.
        for (int i = 0; i < chain.size(); i++) {
            X509Certificate subject = chain.get(i);
            given.stream()
                    .filter(issuer -> !chain.contains(issuer) && signed(issuer, subject))
                    .toList()
                    .forEach(chain::add);
        }
        for (X509Certificate certificate : given) {
            String name = certificate.getSubjectX500Principal().toString();
            if (!chain.contains(certificate)) {
                throw invalid(
                        "the certificate \"" + name + "\" is not part of the chain",
                        "remove it, or add the missing intermediate certificate");
            }
            if (now.isAfter(certificate.getNotAfter().toInstant())) {
                throw invalid(
                        "the CA certificate \"" + name + "\" expired at "
                                + certificate.getNotAfter().toInstant(),
                        "remove it, or download the current chain from the CA");
            }
        }
        return chain;
    }

    private static boolean signed(X509Certificate issuer, X509Certificate subject) {
        try {
            subject.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException anotherIssuer) {
            return false;
        }
    }
}
