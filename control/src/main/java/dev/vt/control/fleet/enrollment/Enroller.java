package dev.vt.control.fleet.enrollment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.crypto.ca.AuthoritySet;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.crypto.ca.InvalidRequestException;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeEvent;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.fleet.node.OverlayAddresses;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enrolls machines. The certificate, id and address are committed in one batch with the consumption of the token. A
 * machine that missed the response can repeat its request and receives the same response. Thread-safe.
 */
public final class Enroller {
    private static final Logger log = LoggerFactory.getLogger(Enroller.class);
    /** Concurrent enrollments can pick the same address; the loser retries with the next one. */
    private static final int ADDRESS_TRIES = 16;

    /**
     * The identity of a new member.
     *
     * @param authorities the CAs to trust, starting with the one that signed the certificate
     * @param overlayIpv6 the overlay address of a node; null for an edge
     */
    public record Membership(
            String id,
            String clusterId,
            X509Certificate certificate,
            List<X509Certificate> authorities,
            @Nullable String overlayIpv6) {
        public Membership {
            authorities = List.copyOf(authorities);
        }
    }

    private final EnrollmentTokens tokens;
    private final Servers servers;
    private final EnrollmentResponses responses;
    private final SystemMutations mutations;
    private final Clusters clusters;
    private final Nodes nodes;
    private final Edges edges;
    private final Supplier<AuthoritySet> authorities;
    private final KeyWrapper keys;

    public Enroller(
            StateReader state,
            SystemMutations mutations,
            Clusters clusters,
            Nodes nodes,
            Edges edges,
            Supplier<AuthoritySet> authorities,
            KeyWrapper keys) {
        this.tokens = new EnrollmentTokens(state, new SecureRandom());
        this.servers = new Servers(state);
        this.responses = new EnrollmentResponses(state);
        this.mutations = mutations;
        this.clusters = clusters;
        this.nodes = nodes;
        this.edges = edges;
        this.authorities = authorities;
        this.keys = keys;
    }

    /**
     * @throws ProblemException {@code token_invalid}; {@code invalid_argument}, {@code name_taken} or
     *     {@code forbidden}, which leave the token open; {@code key_enrolled}, which consumes it
     */
    public Membership enroll(EnrollmentRequest request) {
        EnrollmentToken token = tokens.findBySecret(request.token())
                .filter(found -> found.kind() == request.kind())
                .orElseThrow(() -> new ProblemException(EnrollmentDecider.invalid()));
        if (!(token.state() instanceof EnrollmentState.Open)) {
            return repeatResponse(token, request, EnrollmentDecider.invalid());
        }
        try {
            CertificateAuthority.requestedKey(request.certificateRequest());
        } catch (InvalidRequestException e) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, "csr_der: " + e.getMessage()));
        }
        refuseWithoutMasterKey(request);
        refuseKnownKey(request, token.row().id());
        for (int tries = 1; ; tries++) {
            AtomicReference<@Nullable Membership> admitted = new AtomicReference<>();
            SystemMutations.Outcome outcome =
                    mutations.asSystem("enrollment", draft -> admitted.set(admit(draft, request)));
            switch (outcome) {
                case SystemMutations.Outcome.Applied applied -> {
                    Membership member = Objects.requireNonNull(admitted.get());
                    log.info(
                            "member enrolled kind={} id={} name={} token={}",
                            request.kind().wire(),
                            member.id(),
                            request.name(),
                            token.row().id());
                    return member;
                }
                case SystemMutations.Outcome.Refused(Problem problem) -> {
                    if (problem.code() != ErrorCode.ADDRESS_IN_USE || tries == ADDRESS_TRIES) {
                        return repeatResponse(token, request, problem);
                    }
                }
                case SystemMutations.Outcome.Unchanged unchanged ->
                    throw new IllegalStateException("an enrollment produced no events");
            }
        }
    }

    /** Returns the response that this machine was given earlier, possibly by another server or a concurrent call. */
    private Membership repeatResponse(EnrollmentToken token, EnrollmentRequest request, Problem otherwise) {
        EnrollmentResponses.Response response =
                responses.find(token, request.certificateRequest()).orElseThrow(() -> new ProblemException(otherwise));
        log.info(
                "enrollment response repeated id={} token={}",
                response.id(),
                token.row().id());
        return new Membership(
                response.id(),
                clusters.require().id(),
                response.certificate(),
                authorities.get().trusted(),
                response.overlayIpv6());
    }

    private Membership admit(Draft draft, EnrollmentRequest request) {
        EnrollmentToken token = tokens.findBySecret(request.token())
                .orElseThrow(() -> new ProblemException(EnrollmentDecider.invalid()));
        String clusterId = clusters.require().id();
        String id = draft.newId(request.kind().idPrefix());
        AuthoritySet current = authorities.get();
        X509Certificate certificate = request.kind() == MemberKind.SERVER
                ? current.issuer()
                        .signServer(
                                request.certificateRequest(),
                                id,
                                clusterId,
                                ServerAddresses.parse(request.addresses())
                                        .orElseThrow()
                                        .hosts())
                : current.issuer()
                        .signMember(
                                request.certificateRequest(), id, request.kind().wire(), clusterId);
        String fingerprint = CertificateAuthority.fingerprint(certificate);
        tokens.consume(draft, token, request.kind(), id);
        String overlay = null;
        switch (request.kind()) {
            case NODE -> {
                overlay = OverlayAddresses.node(clusters.require().ipv6Prefix(), nodes.nextOrdinal());
                nodes.enroll(draft, id, node(request, token, fingerprint, overlay));
            }
            case EDGE -> edges.enroll(draft, id, request.name(), request.addresses(), fingerprint);
            case SERVER ->
                servers.enroll(
                        draft,
                        id,
                        request.name(),
                        request.addresses(),
                        request.agentVersion(),
                        token.labels().getOrDefault("zone", ""));
        }
        if (!request.region().isEmpty()) {
            switch (request.kind()) {
                case NODE -> Nodes.setRegion(draft, id, request.region());
                case EDGE -> Edges.setRegion(draft, id, request.region());
                case SERVER -> draft.append(Servers.region(id, request.region()));
            }
        }
        responses.store(draft, token, new EnrollmentResponses.Response(id, certificate, overlay));
        return new Membership(id, clusterId, certificate, current.trusted(), overlay);
    }

    private static NodeEvent.Enrolled node(
            EnrollmentRequest request, EnrollmentToken token, String fingerprint, String overlay) {
        Map<String, String> labels = new TreeMap<>(request.labels());
        // The operator's labels in the token override those that the machine reports.
        labels.putAll(token.labels());
        ObjectNode inventory = request.inventory();
        if (inventory == null) {
            throw new IllegalStateException("a node without inventory passed the checks");
        }
        return new NodeEvent.Enrolled(
                request.name(),
                token.row().id(),
                null,
                labels,
                request.wireguardPublicKey(),
                fingerprint,
                overlay,
                request.addresses(),
                inventory,
                request.agentVersion());
    }

    /**
     * Refuses a server without the cluster's master key: it would get a vote but could not decrypt the state, and so
     * could not lead. The token stays open.
     */
    private void refuseWithoutMasterKey(EnrollmentRequest request) {
        if (request.kind() == MemberKind.SERVER && !request.masterKey().isValid(keys, request.certificateRequest())) {
            throw new ProblemException(Problem.of(ErrorCode.FORBIDDEN, "the master key does not belong to this cluster")
                    .withHint("copy master.key from the data directory of a running server"));
        }
    }

    private void refuseKnownKey(EnrollmentRequest request, String tokenId) {
        String key = request.wireguardPublicKey();
        Optional<Node> owner = key == null ? Optional.empty() : nodes.findByWireguardKey(key);
        if (owner.isPresent()) {
            mutations.asSystem("enrollment", draft -> {
                EnrollmentToken token = tokens.find(tokenId).orElseThrow();
                tokens.consume(draft, token, request.kind(), owner.get().id());
            });
            throw new ProblemException(
                    Problem.of(ErrorCode.KEY_ENROLLED, "the WireGuard key already belongs to a node"));
        }
    }
}
