package dev.vt.control.crypto.ca;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The TLS configuration of a server's HTTP API and gRPC port. The key is generated at start-up and never stored.
 * Thread-safe.
 */
public final class ServerTls {
    private record Presented(X509Certificate certificate, X509ExtendedKeyManager keys) {}

    private List<String> names;
    private final List<String> addresses;
    private volatile X509ExtendedTrustManager trusted;
    private volatile Presented presented;
    private volatile NamedKeyManager.@Nullable Named named;

    private ServerTls(CertificateAuthority authority, Collection<String> names, Collection<String> addresses) {
        this.names = List.copyOf(names);
        this.addresses = List.copyOf(addresses);
        this.trusted = ReloadingTrustManager.in(List.of(authority.certificate()));
        this.presented = present(authority.serverIdentity(this.names, this.addresses));
    }

    /**
     * Issues a certificate for {@code localhost}, the given hosts and the listen addresses. A wildcard address stands
     * for all addresses of this host.
     *
     * @param hosts additional names and addresses at which the server is reached
     */
    public static ServerTls issue(
            CertificateAuthority authority, Collection<InetSocketAddress> listen, Collection<String> hosts) {
        Set<String> names = new TreeSet<>(Set.of("localhost"));
        Set<String> addresses = new TreeSet<>(Set.of("127.0.0.1", "::1"));
        for (InetSocketAddress address : listen) {
            InetAddress ip = address.getAddress();
            if (ip == null || ip.isAnyLocalAddress()) {
                addresses.addAll(ofThisHost());
            } else {
                addresses.add(plain(ip));
            }
            String host = address.getHostString();
            if (!host.contains(":") && !host.matches("[0-9.]+")) {
                names.add(host);
            }
        }
        for (String host : hosts) {
            (host.contains(":") || host.matches("[0-9.]+") ? addresses : names).add(host);
        }
        return new ServerTls(authority, names, addresses);
    }

    /** Returns the certificate that the next handshake presents. */
    public X509Certificate certificate() {
        return presented.certificate();
    }

    /** Issues a new key and certificate for the same names, used from the next handshake on. */
    synchronized void renew(CertificateAuthority authority) {
        presented = present(authority.serverIdentity(names, addresses));
    }

    /** Adds a name to the certificate from the cluster's CA, unless it has that name. */
    public synchronized void addName(String name, Supplier<CertificateAuthority> authority) {
        if (!names.contains(name)) {
            names = Stream.concat(names.stream(), Stream.of(name)).toList();
            renew(authority.get());
        }
    }

    /** Presents the certificate from the cluster's CA to all clients again. */
    public void withdrawPublic() {
        named = null;
    }

    /** Presents this certificate to clients of the HTTP API that ask for the name, from the next handshake on. */
    public void presentPublicly(String name, CertificateAuthority.Identity identity) {
        named = new NamedKeyManager.Named(new SNIHostName(name), identity);
    }

    /** Trusts these CAs from the next handshake on. */
    void trust(Collection<X509Certificate> authorities) {
        trusted = ReloadingTrustManager.in(authorities);
    }

    private ReloadingTrustManager trust() {
        return new ReloadingTrustManager(
                () -> trusted, ReloadingTrustManager.Condition.NONE, ReloadingTrustManager.Condition.NONE);
    }

    private static Presented present(CertificateAuthority.Identity identity) {
        try {
            return new Presented(identity.chain().getFirst(), KeyManagers.manager(identity.key(), identity.chain()));
        } catch (GeneralSecurityException e) {
            throw new CertificateAuthorityException("cannot set up this server's key", e);
        }
    }

    private ReloadingKeyManager keys() {
        return new ReloadingKeyManager(() -> presented.keys());
    }

    private static Set<String> ofThisHost() {
        try {
            Set<String> out = new TreeSet<>();
            NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .forEach(ip -> out.add(plain(ip)));
            return out;
        } catch (SocketException e) {
            throw new CertificateAuthorityException("cannot list this host's addresses", e);
        }
    }

    /** Formats the address without its IPv6 zone. */
    private static String plain(InetAddress ip) {
        String text = ip.getHostAddress();
        int zone = text.indexOf('%');
        return zone < 0 ? text : text.substring(0, zone);
    }

    /** Returns the context for gRPC: TLS 1.3, with an optional client certificate that is verified if presented. */
    public SslContext grpc() {
        try {
            return GrpcSslContexts.configure(SslContextBuilder.forServer(keys()))
                    .trustManager(trust())
                    .clientAuth(ClientAuth.OPTIONAL)
                    .protocols("TLSv1.3")
                    .build();
        } catch (SSLException e) {
            throw new CertificateAuthorityException("cannot set up TLS for gRPC", e);
        }
    }

    /** Returns the client context for calls to the HTTP API of other servers. */
    public SSLContext towardsServers() {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(null, new TrustManager[] {trust()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new CertificateAuthorityException("cannot set up TLS for connections to other servers", e);
        }
    }

    /** Returns the context for the HTTP API, which uses no client certificates. */
    public SSLContext https() {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {new NamedKeyManager(keys(), () -> named)}, null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new CertificateAuthorityException("cannot set up TLS for HTTP", e);
        }
    }
}
