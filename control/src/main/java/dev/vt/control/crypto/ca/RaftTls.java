package dev.vt.control.crypto.ca;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS between servers. Both sides must present a server certificate signed by the cluster's CA. Node and edge
 * certificates are refused, because any peer on the Raft port can change the cluster.
 *
 * <p>The log needs this object before it opens, but the first server gets its identity only afterwards, so no peer is
 * trusted until {@link #install}. Installing again renews the certificate without a restart.
 *
 * <p>Inbound connections from removed servers are refused. Outbound connections to them are allowed, so that they learn
 * of their removal. Thread-safe.
 */
public final class RaftTls {
    private record Managers(ServerIdentity identity, X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {}

    private volatile @Nullable Managers managers;
    private volatile Predicate<String> gone = id -> false;

    /** Uses this identity and its trusted CAs from the next handshake on. */
    public void install(ServerIdentity identity) {
        try {
            managers = new Managers(
                    identity,
                    KeyManagers.manager(identity.key(), List.of(identity.certificate(), identity.authority())),
                    ReloadingTrustManager.in(identity.authorities()));
        } catch (GeneralSecurityException e) {
            throw new CertificateAuthorityException("cannot set up TLS between servers", e);
        }
    }

    /** Returns this server's current identity, or empty before {@link #install}. */
    public Optional<ServerIdentity> identity() {
        return Optional.ofNullable(managers).map(Managers::identity);
    }

    /** Refuses connections from the matching servers. The predicate runs at every handshake and must not block. */
    public void refuse(Predicate<String> serverIds) {
        gone = serverIds;
    }

    public X509ExtendedKeyManager keys() {
        return new ReloadingKeyManager(() -> {
            Managers current = managers;
            return current == null ? null : current.keys;
        });
    }

    public X509ExtendedTrustManager trust() {
        return new ReloadingTrustManager(this::installed, this::requireMember, RaftTls::requireServer);
    }

    private X509ExtendedTrustManager installed() throws CertificateException {
        Managers current = managers;
        if (current == null) {
            throw new CertificateException("this server has no identity yet");
        }
        return current.trust;
    }

    private void requireMember(X509Certificate[] chain) throws CertificateException {
        requireServer(chain);
        if (MemberIdentity.of(chain[0]).map(MemberIdentity::id).filter(gone).isPresent()) {
            throw new CertificateException("the peer was removed from this cluster");
        }
    }

    private static void requireServer(X509Certificate[] chain) throws CertificateException {
        if (MemberIdentity.of(chain[0])
                .filter(peer -> peer.kind().equals("server"))
                .isEmpty()) {
            throw new CertificateException("the peer is not a server of this cluster");
        }
    }
}
