package dev.vt.control.crypto.ca;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A key manager that looks up the current key at each handshake, so that a renewed certificate needs no restart.
 * Established connections are not affected. Thread-safe if the supplier is.
 */
final class ReloadingKeyManager extends X509ExtendedKeyManager {
    private final Supplier<@Nullable X509ExtendedKeyManager> keys;

    /** @param keys supplies null while there is no key yet */
    ReloadingKeyManager(Supplier<@Nullable X509ExtendedKeyManager> keys) {
        this.keys = keys;
    }

    @Override
    public String @Nullable [] getClientAliases(String type, Principal @Nullable [] issuers) {
        X509ExtendedKeyManager current = keys.get();
        return current == null ? null : current.getClientAliases(type, issuers);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
        X509ExtendedKeyManager current = keys.get();
        return current == null ? null : current.chooseClientAlias(types, issuers, socket);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] types, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        X509ExtendedKeyManager current = keys.get();
        return current == null ? null : current.chooseEngineClientAlias(types, issuers, engine);
    }

    @Override
    public String @Nullable [] getServerAliases(String type, Principal @Nullable [] issuers) {
        X509ExtendedKeyManager current = keys.get();
        return current == null ? null : current.getServerAliases(type, issuers);
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
        X509ExtendedKeyManager current = keys.get();
        return current == null ? null : current.chooseServerAlias(type, issuers, socket);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String type, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        X509ExtendedKeyManager current = keys.get();
        return current == null ? null : current.chooseEngineServerAlias(type, issuers, engine);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        X509ExtendedKeyManager current = keys.get();
        return current == null ? null : current.getCertificateChain(alias);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        X509ExtendedKeyManager current = keys.get();
        return current == null ? null : current.getPrivateKey(alias);
    }
}
