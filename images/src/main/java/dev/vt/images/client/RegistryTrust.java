package dev.vt.images.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The CAs that may sign a registry's certificate. Equal values share connections.
 *
 * @param pem CA certificates; may be empty if {@code systemRoots} is set
 * @param systemRoots whether the CAs of the Java runtime's trust store are trusted too
 */
public record RegistryTrust(String pem, boolean systemRoots) {
    public static final RegistryTrust SYSTEM = new RegistryTrust("", true);

    public static RegistryTrust only(String pem) {
        return new RegistryTrust(pem, false);
    }

    /** For a registry with a private CA, which may redirect to a blob store with a public certificate. */
    public static RegistryTrust systemAnd(String pem) {
        return new RegistryTrust(pem, true);
    }

    /** @throws IllegalArgumentException if the text holds no certificate, or a damaged one */
    public static List<X509Certificate> certificates(String pem) {
        try {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException("no PEM certificate was found");
            }
            return found;
        } catch (CertificateException e) {
            throw new IllegalArgumentException("no valid PEM certificate was found", e);
        }
    }

    public SSLContext context() {
        try {
            if (equals(SYSTEM)) {
                return SSLContext.getDefault();
            }
            List<X509Certificate> roots = new ArrayList<>(certificates(pem));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            if (systemRoots) {
                trust.init((KeyStore) null);
                roots.addAll(List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
            }
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < roots.size(); i++) {
                store.setCertificateEntry("ca-" + i, roots.get(i));
            }
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot set up TLS for a registry", e);
        }
    }
}
