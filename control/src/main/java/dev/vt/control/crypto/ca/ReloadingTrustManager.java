package dev.vt.control.crypto.ca;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A trust manager that looks up the trusted CAs at each handshake, so that a CA rotation needs no restart.
 * {@link ReloadingKeyManager} does the same for keys. Thread-safe if its parts are.
 */
final class ReloadingTrustManager extends X509ExtendedTrustManager {
    /** Supplies the current trust manager. */
    @FunctionalInterface
    interface Source {
        X509ExtendedTrustManager current() throws CertificateException;
    }

    /** An additional check on a peer whose certificate chain is valid. */
    @FunctionalInterface
    interface Condition {
        Condition NONE = chain -> {};

        void check(X509Certificate[] chain) throws CertificateException;
    }

    private final Source source;
    private final Condition ofClients;
    private final Condition ofServers;

    ReloadingTrustManager(Source source, Condition ofClients, Condition ofServers) {
        this.source = source;
        this.ofClients = ofClients;
        this.ofServers = ofServers;
    }

    /** Returns a trust manager that accepts certificates signed by any of these CAs. */
    static X509ExtendedTrustManager in(Collection<X509Certificate> authorities) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, new char[0]);
            int number = 0;
            for (X509Certificate authority : authorities) {
                store.setCertificateEntry("authority-" + number++, authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            return (X509ExtendedTrustManager) trust.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new CertificateAuthorityException("cannot build this server's trust store", e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        source.current().checkClientTrusted(chain, type);
        ofClients.check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        source.current().checkClientTrusted(chain, type, socket);
        ofClients.check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        source.current().checkClientTrusted(chain, type, engine);
        ofClients.check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        source.current().checkServerTrusted(chain, type);
        ofServers.check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        source.current().checkServerTrusted(chain, type, socket);
        ofServers.check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        source.current().checkServerTrusted(chain, type, engine);
        ofServers.check(chain);
    }

    /**
     * Advertises no issuers. Some TLS stacks keep advertising the issuers they saw at start-up, and clients then
     * withhold certificates from a newer CA.
     */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
