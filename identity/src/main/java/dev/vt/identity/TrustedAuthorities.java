package dev.vt.identity;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A trust manager for the cluster CAs. It is consulted at each handshake, so a CA rotation needs no restart.
 * Thread-safe.
 */
public final class TrustedAuthorities extends X509ExtendedTrustManager {
    private record Current(List<X509Certificate> certificates, X509ExtendedTrustManager trust) {}

    private final MemberFiles files;
    private volatile Current current;

    private TrustedAuthorities(MemberFiles files, List<X509Certificate> certificates) {
        this.files = files;
        this.current = current(certificates);
    }

    /** @throws IdentityException if the file is damaged */
    public static TrustedAuthorities open(MemberFiles files) {
        return new TrustedAuthorities(files, files.loadAuthorities());
    }

    private static Current current(List<X509Certificate> certificates) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, new char[0]);
            for (int i = 0; i < certificates.size(); i++) {
                store.setCertificateEntry("authority-" + i, certificates.get(i));
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            return new Current(List.copyOf(certificates), (X509ExtendedTrustManager) trust.getTrustManagers()[0]);
        } catch (IOException | GeneralSecurityException e) {
            throw new IdentityException("cannot set up the trust store", e);
        }
    }

    /**
     * Saves the CAs and then activates them.
     *
     * @return whether they changed
     */
    synchronized boolean replace(List<X509Certificate> certificates) {
        if (certificates.equals(current.certificates)) {
            return false;
        }
        Current next = current(certificates);
        files.saveAuthorities(certificates);
        current = next;
        return true;
    }

    /** Returns whether the current issuing CA signed the certificate. */
    boolean isIssuerOf(X509Certificate certificate) {
        return signed(current.certificates.getFirst(), certificate);
    }

    /** Returns the fingerprints of the CAs, with the issuing CA first. */
    List<String> fingerprints() {
        return current.certificates.stream()
                .map(TrustedAuthorities::fingerprint)
                .toList();
    }

    /** Returns the fingerprint of the CA that signed the certificate; empty if no trusted CA did. */
    String issuer(X509Certificate certificate) {
        return current.certificates.stream()
                .filter(authority -> signed(authority, certificate))
                .map(TrustedAuthorities::fingerprint)
                .findFirst()
                .orElse("");
    }

    private static boolean signed(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            // Signed by a different CA.
            return false;
        }
    }

    private static String fingerprint(X509Certificate certificate) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IdentityException("cannot encode a certificate", e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        current.trust.checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        current.trust.checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        current.trust.checkServerTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("client certificates are not accepted");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
