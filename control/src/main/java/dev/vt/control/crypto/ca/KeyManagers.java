package dev.vt.control.crypto.ca;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;

/** Builds a TLS key manager from one private key and its certificate chain. */
final class KeyManagers {
    private static final char[] NO_PASSWORD = new char[0];
    private static final SecureRandom RANDOM = new SecureRandom();

    private KeyManagers() {}

    static X509ExtendedKeyManager manager(PrivateKey key, List<X509Certificate> chain) throws GeneralSecurityException {
        // This store exists only in memory. By default it would hash its empty password 10,000 times, twice.
        byte[] salt = new byte[20];
        RANDOM.nextBytes(salt);
        KeyStore.ProtectionParameter unhashed = new KeyStore.PasswordProtection(
                NO_PASSWORD, "PBEWithHmacSHA256AndAES_256", new PBEParameterSpec(salt, 1));
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, NO_PASSWORD);
            store.setEntry("own", new KeyStore.PrivateKeyEntry(key, chain.toArray(X509Certificate[]::new)), unhashed);
            KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
            keys.init(store, NO_PASSWORD);
            return (X509ExtendedKeyManager) keys.getKeyManagers()[0];
        } catch (IOException e) {
            throw new GeneralSecurityException("cannot create a key store", e);
        }
    }
}
