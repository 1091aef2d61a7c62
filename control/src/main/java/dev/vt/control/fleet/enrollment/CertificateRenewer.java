package dev.vt.control.fleet.enrollment;

import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.cluster.metric.RenewalObserver;
import dev.vt.control.crypto.ca.AuthoritySet;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.crypto.ca.InvalidRequestException;
import dev.vt.control.crypto.ca.KnownCertificate;
import dev.vt.control.crypto.ca.LateRenewals;
import dev.vt.control.crypto.ca.MemberIdentity;
import dev.vt.control.crypto.ca.RenewedCertificate;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificates of nodes and edges. The holder of the current certificate's key receives a certificate for a
 * new key. Thread-safe.
 *
 * <p>The certificate is stored with its event, so a member that missed the response can repeat the request at any time.
 * For that it needs the new key, which signs the request.
 */
public final class CertificateRenewer {
    private static final Logger log = LoggerFactory.getLogger(CertificateRenewer.class);
    private static final String KIND = "member_certificate";
    /**
     * How long an expired certificate is renewed without approval. After that, the caller could be anyone who found the
     * disk.
     */
    private static final Duration GRACE = Duration.ofDays(7);

    private static final byte[] PROOF = "vt-renew-v1\0".getBytes(StandardCharsets.US_ASCII);

    private final StateReader state;
    private final SystemMutations system;
    private final Clusters clusters;
    private final Nodes nodes;
    private final Edges edges;
    private final Supplier<AuthoritySet> authorities;
    private final Supplier<Duration> overlap;
    private final RenewalObserver observer;
    private final Clock clock;

    /** @param overlap how long the old certificate stays valid alongside the new one; read on each renewal */
    public CertificateRenewer(
            ServerContext context,
            Clusters clusters,
            Nodes nodes,
            Edges edges,
            Supplier<AuthoritySet> authorities,
            Supplier<Duration> overlap,
            RenewalObserver observer) {
        this.state = context.state();
        this.system = context.system();
        this.clusters = clusters;
        this.nodes = nodes;
        this.edges = edges;
        this.authorities = authorities;
        this.overlap = overlap;
        this.observer = observer;
        this.clock = context.clock();
    }

    /**
     * @param certificateDer the current certificate
     * @param requestDer the PKCS#10 request for the new key
     * @param proof the old key's signature over the request
     * @param local whether the request comes from this server's own machine, which needs no approval
     * @throws ProblemException {@code invalid_argument}; {@code unauthorized} if the certificate is not the member's,
     *     or needs approval; {@code forbidden} if the member is revoked; {@code invalid_state} if it is too early;
     *     {@code no_leader}
     */
    public X509Certificate renew(byte[] certificateDer, byte[] requestDer, byte[] proof, boolean local) {
        String kind = "unknown";
        try {
            X509Certificate presented = parse(certificateDer)
                    .filter(certificate -> authorities.get().signed(certificate))
                    .orElseThrow(() -> unauthorized("the certificate was not issued by this cluster"));
            MemberIdentity member = MemberIdentity.of(presented)
                    .filter(identity ->
                            identity.kind().equals("node") || identity.kind().equals("edge"))
                    .orElseThrow(() -> unauthorized("the certificate does not belong to a node or an edge"));
            PublicKey next = requestedKey(requestDer);
            if (!proves(presented.getPublicKey(), requestDer, proof)) {
                throw unauthorized("the request is not signed by the certificate's key");
            }
            kind = member.kind();
            return renew(member, presented, next, requestDer, local);
        } catch (ProblemException e) {
            observer.renewed(kind, e.problem().code().code());
            throw e;
        }
    }

    private X509Certificate renew(
            MemberIdentity member, X509Certificate presented, PublicKey next, byte[] requestDer, boolean local) {
        if (isRevoked(member)) {
            throw new ProblemException(Problem.of(ErrorCode.FORBIDDEN, "the " + member.kind() + " is revoked"));
        }
        KnownCertificate known = known(member).orElseThrow(() -> unauthorized("there is no such member"));
        Optional<X509Certificate> answered = storedCertificate(member)
                .filter(certificate -> certificate.getPublicKey().equals(next));
        if (answered.isPresent()
                && CertificateAuthority.fingerprint(answered.get()).equals(known.fingerprint())) {
            observer.renewed(member.kind(), "repeated");
            return answered.get();
        }
        checkTime(presented, known);
        if (!local) {
            requireApprovalIfLate(member, presented);
        }
        if (presented.getPublicKey().equals(next)) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, "csr_der: the new key must differ from the current key"));
        }
        AtomicReference<@Nullable X509Certificate> issued = new AtomicReference<>();
        SystemMutations.Outcome outcome = member.kind().equals("node")
                ? nodes.renew(
                        member.id(), (draft, replaced) -> issue(draft, member, known, replaced, requestDer, issued))
                : edges.renew(
                        member.id(), (draft, replaced) -> issue(draft, member, known, replaced, requestDer, issued));
        if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        X509Certificate renewed = Objects.requireNonNull(issued.get());
        observer.renewed(member.kind(), "renewed");
        log.info("certificate renewed kind={} id={} until={}", member.kind(), member.id(), renewed.getNotAfter());
        return renewed;
    }

    private RenewedCertificate issue(
            Draft draft,
            MemberIdentity member,
            KnownCertificate before,
            KnownCertificate replaced,
            byte[] requestDer,
            AtomicReference<@Nullable X509Certificate> issued) {
        // The second of two concurrent requests finds that the certificate has changed.
        if (!replaced.equals(before)) {
            throw unauthorized("the certificate was renewed concurrently");
        }
        X509Certificate certificate = authorities
                .get()
                .issuer()
                .signMember(
                        requestDer,
                        member.id(),
                        member.kind(),
                        clusters.require().id());
        issued.set(certificate);
        LateRenewals.clear(draft, member.id());
        Instant ends = certificate.getNotAfter().toInstant();
        draft.side(new SideOperation.Put(KIND, key(member), encoded(certificate), ends.plus(GRACE)));
        return new RenewedCertificate(
                CertificateAuthority.fingerprint(certificate),
                ends,
                before.fingerprint(),
                draft.now().plus(overlap.get()));
    }

    private boolean isRevoked(MemberIdentity member) {
        return member.kind().equals("node")
                ? nodes.find(member.id())
                        .filter(node -> node.state() == NodeState.Admission.REVOKED)
                        .isPresent()
                : edges.find(member.id()).filter(Edge::isRevoked).isPresent();
    }

    private Optional<KnownCertificate> known(MemberIdentity member) {
        return member.kind().equals("node")
                ? nodes.find(member.id()).map(Node::certificate)
                : edges.find(member.id()).map(Edge::certificate);
    }

    private void checkTime(X509Certificate presented, KnownCertificate known) {
        Instant now = clock.instant();
        if (!CertificateAuthority.fingerprint(presented).equals(known.fingerprint())) {
            throw unauthorized("the certificate is not the member's current certificate");
        }
        Instant from = presented.getNotBefore().toInstant();
        Instant ends = presented.getNotAfter().toInstant();
        // Limits renewals so that a key holder cannot flood the event log. A certificate from a CA that no longer
        // issues can be replaced early, once, and so can one that is dated in the future.
        if (authorities.get().issuer().signed(presented)
                && !now.isBefore(from)
                && now.isBefore(from.plus(Duration.between(from, ends).dividedBy(2)))) {
            throw new ProblemException(Problem.of(
                    ErrorCode.INVALID_STATE,
                    "the certificate cannot be renewed before half of its lifetime has passed"));
        }
    }

    private void requireApprovalIfLate(MemberIdentity member, X509Certificate presented) {
        LateRenewals late = new LateRenewals(state, clock.instant());
        Instant limit = presented.getNotAfter().toInstant().plus(GRACE);
        if (!clock.instant().isAfter(limit) || late.isApproved(member.id())) {
            return;
        }
        SystemMutations.Outcome outcome = system.onAnyServer("renewal", draft -> late.request(draft, member.id()));
        if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        throw unauthorized("the certificate expired more than " + GRACE.toDays()
                + " days ago; an operator must approve its renewal: vt " + member.kind() + "s activate " + member.id());
    }

    private Optional<X509Certificate> storedCertificate(MemberIdentity member) {
        return state.side(KIND, key(member)).flatMap(record -> parse(record.content()));
    }

    private static String key(MemberIdentity member) {
        return member.kind() + "/" + member.id();
    }

    private static Optional<X509Certificate> parse(byte[] der) {
        try {
            return Optional.of((X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der)));
        } catch (GeneralSecurityException e) {
            // Untrusted input: the caller refuses a malformed certificate as it refuses a foreign one.
            return Optional.empty();
        }
    }

    private static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a newly issued certificate", e);
        }
    }

    private static PublicKey requestedKey(byte[] requestDer) {
        try {
            return CertificateAuthority.requestedKey(requestDer);
        } catch (InvalidRequestException e) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, "csr_der: " + e.getMessage()));
        }
    }

    private static boolean proves(PublicKey key, byte[] requestDer, byte[] proof) {
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initVerify(key);
            signature.update(PROOF);
            signature.update(requestDer);
            return signature.verify(proof);
        } catch (GeneralSecurityException e) {
            // A malformed signature is an invalid proof.
            return false;
        }
    }

    private static ProblemException unauthorized(String detail) {
        return new ProblemException(Problem.of(ErrorCode.UNAUTHORIZED, detail));
    }
}
