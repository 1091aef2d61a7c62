package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.EdgePlaneGrpc;
import dev.vt.api.proto.EnrollmentGrpc;
import dev.vt.api.proto.ExecPlaneGrpc;
import dev.vt.api.proto.LogPlaneGrpc;
import dev.vt.api.proto.NodePlaneGrpc;
import dev.vt.api.proto.ServerPlaneGrpc;
import dev.vt.api.proto.UsagePlaneGrpc;
import dev.vt.control.cluster.membership.Departures;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.crypto.ca.MemberIdentity;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Authenticates callers of the machine API. TLS has verified the certificate chain. This interceptor checks that the
 * subject's kind matches the service, that the member exists and is not revoked, and that the certificate is the one on
 * record. {@code Enrollment} needs no certificate, nor do the open services, which are public or authenticate callers
 * themselves.
 */
public final class PeerAuthenticator implements ServerInterceptor {
    /** The caller of the current RPC, if the service requires a certificate. */
    private static final Context.Key<MemberIdentity> PEER = Context.key("vt-peer");

    private static final Context.Key<Boolean> PASSED_ON = Context.keyWithDefault("vt-passed-on", false);

    private static final Context.Key<String> ADDRESS = Context.keyWithDefault("vt-address", "unknown");

    private static final Context.Key<Boolean> LOCAL = Context.keyWithDefault("vt-local", false);

    private static final Map<String, String> KIND_OF_SERVICE = Map.of(
            NodePlaneGrpc.SERVICE_NAME,
            "node",
            EdgePlaneGrpc.SERVICE_NAME,
            "edge",
            ServerPlaneGrpc.SERVICE_NAME,
            "server",
            ExecPlaneGrpc.SERVICE_NAME,
            "server",
            LogPlaneGrpc.SERVICE_NAME,
            "server",
            UsagePlaneGrpc.SERVICE_NAME,
            "server");

    private final Nodes nodes;
    private final Edges edges;
    private final Servers servers;
    private final Set<String> open;
    private final BooleanSupplier diverged;
    private final Clock clock;

    /**
     * @param open the services that need no client certificate and do their own access checks
     * @param diverged whether this server's state has diverged, in which case it must not serve
     */
    PeerAuthenticator(
            Nodes nodes, Edges edges, Servers servers, Set<String> open, BooleanSupplier diverged, Clock clock) {
        this.clock = clock;
        this.open = open;
        this.diverged = diverged;
        this.nodes = nodes;
        this.edges = edges;
        this.servers = servers;
    }

    /** Returns the id of the calling node, edge or server. Valid only within an RPC that requires a certificate. */
    public static String currentId() {
        return PEER.get().id();
    }

    /**
     * Whether the current enrollment is marked as forwarded by another server. A caller can forge the mark, but gains
     * nothing by it.
     */
    static boolean isPassedOn() {
        return PASSED_ON.get();
    }

    /** Returns the IP address of the caller of the enrollment service. */
    static String enrollingAddress() {
        return ADDRESS.get();
    }

    /** Returns whether the caller of the enrollment service runs on this machine. */
    static boolean isLocal() {
        return LOCAL.get();
    }

    private static boolean isOwnAddress(ServerCall<?, ?> call, InetAddress address) {
        return address.equals(InetAddress.getLoopbackAddress())
                || (call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR) instanceof InetSocketAddress own
                        && address.equals(own.getAddress()));
    }

    @Override
    public <I, O> ServerCall.Listener<I> interceptCall(
            ServerCall<I, O> call, Metadata headers, ServerCallHandler<I, O> next) {
        String service = String.valueOf(call.getMethodDescriptor().getServiceName());
        if (open.contains(service)) {
            return next.startCall(call, headers);
        }
        if (diverged.getAsBoolean() && !call.getMethodDescriptor().equals(ServerPlaneGrpc.getCompareMethod())) {
            return refuse(
                    call,
                    Status.UNAVAILABLE.withDescription(
                            "state_diverged: this server's state has diverged; use another server"));
        }
        if (service.equals(EnrollmentGrpc.SERVICE_NAME)) {
            Context context =
                    Context.current().withValue(PASSED_ON, headers.containsKey(EnrollmentForwarder.PASSED_ON));
            if (call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress remote) {
                context = context.withValue(ADDRESS, remote.getAddress().getHostAddress())
                        .withValue(LOCAL, isOwnAddress(call, remote.getAddress()));
            }
            return Contexts.interceptCall(context, call, headers, next);
        }
        String kind = KIND_OF_SERVICE.getOrDefault(service, "");
        Optional<X509Certificate> certificate = certificate(call);
        if (certificate.isEmpty()) {
            return refuse(
                    call, Status.UNAUTHENTICATED.withDescription("unauthorized: a client certificate is required"));
        }
        Optional<MemberIdentity> identity = MemberIdentity.of(certificate.get())
                .filter(member -> member.kind().equals(kind));
        if (identity.isEmpty()) {
            return refuse(
                    call,
                    Status.PERMISSION_DENIED.withDescription("forbidden: the certificate is not a " + kind + "'s"));
        }
        if (!isMember(identity.get(), CertificateAuthority.fingerprint(certificate.get()))) {
            boolean departed = kind.equals("server")
                    && servers.gone().containsKey(identity.get().id());
            return refuse(
                    call,
                    Status.PERMISSION_DENIED.withDescription(
                            departed ? Departures.REFUSAL : "forbidden: the certificate is no longer valid"));
        }
        Context context = Context.current().withValue(PEER, identity.get());
        return Contexts.interceptCall(context, call, headers, next);
    }

    private boolean isMember(MemberIdentity identity, String fingerprint) {
        return switch (identity.kind()) {
            case "node" ->
                nodes.find(identity.id())
                        .filter(node -> node.state() != NodeState.Admission.REVOKED)
                        .filter(node -> node.certificate().accepts(fingerprint, clock.instant()))
                        .isPresent();
            case "edge" ->
                edges.find(identity.id())
                        .filter(edge -> !edge.isRevoked())
                        .filter(edge -> edge.certificate().accepts(fingerprint, clock.instant()))
                        .isPresent();
            // A server's record has no fingerprint. Every server already holds all the data that it could read here.
            case "server" -> servers.find(identity.id()).isPresent();
            default -> false;
        };
    }

    private static <I, O> ServerCall.Listener<I> refuse(ServerCall<I, O> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private static Optional<X509Certificate> certificate(ServerCall<?, ?> call) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return Optional.empty();
        }
        try {
            Certificate[] chain = session.getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof X509Certificate leaf ? Optional.of(leaf) : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            // The caller sent no certificate.
            return Optional.empty();
        }
    }
}
