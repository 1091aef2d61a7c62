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
 * Mutual TLS between servers (SC-5): both sides must show a certificate of the cluster's authority that names a server; a node's
 * or an edge's is refused, because Raft's port lets whoever gets in change the cluster. The first server has its identity only
 * after its log is open, and the log wants this before: until {@link #install} nobody is trusted. Who was removed may not come
 * in any more; towards it we still connect, so that it hears that it is out. Installing again renews, without a restart. Thread-safe.
 */
public final class RaftTls {
    private record Managers(ServerIdentity identity, X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {}

    private volatile @Nullable Managers managers;
    private volatile Predicate<String> gone = id -> false;

    /** From now on this server is who the identity says, and knows its peers. */
    public void install(ServerIdentity identity) {
        try {
            managers = new Managers(
                    identity,
                    OwnKey.manager(identity.key(), List.of(identity.certificate(), identity.authority())),
                    CurrentTrust.in(identity.authorities()));
        } catch (GeneralSecurityException e) {
            throw new CertificateAuthorityException("cannot set up TLS between servers", e);
        }
    }

    /** Who this server is now; empty before {@link #install}. */
    public Optional<ServerIdentity> identity() {
        return Optional.ofNullable(managers).map(Managers::identity);
    }

    /** From now on these servers are refused; asked at every handshake, so it must not wait. */
    public void refuse(Predicate<String> serverIds) {
        gone = serverIds;
    }

    public X509ExtendedKeyManager keys() {
        return new CurrentKeys(() -> {
            Managers current = managers;
            return current == null ? null : current.keys;
        });
    }

    public X509ExtendedTrustManager trust() {
        return new CurrentTrust(this::installed, this::requireMember, RaftTls::requireServer);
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
