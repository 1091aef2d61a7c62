package dev.vt.control.network.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.edge.EdgeCertificates;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.SealBrokenException;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.route.Routes;
import dev.vt.control.transport.machineapi.Sources;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the certificate set that edges receive, and records what each edge has acknowledged. Acknowledgements are side
 * records, so every server knows them, whichever server the edge follows. Thread-safe.
 */
public final class EdgeDelivery implements Sources.Certificates {
    private static final Logger log = LoggerFactory.getLogger(EdgeDelivery.class);
    private static final String KIND = "edge_certificates";

    /**
     * An active edge that serves HTTP, seen from one hostname.
     *
     * @param acknowledged the revision of certificates that it serves
     * @param routed whether it has reported on a route of the hostname; the cluster's wildcard needs none
     * @param bound whether it listens for such a route
     */
    record Recipient(Edge edge, long acknowledged, boolean routed, boolean bound) {
        boolean has(long revision) {
            return bound && acknowledged >= revision;
        }
    }

    private final StateReader state;
    private final SystemMutations system;
    private final CertificateVault vault;

    public EdgeDelivery(StateReader state, SystemMutations system, KeyWrapper keys) {
        this.state = state;
        this.system = system;
        this.vault = new CertificateVault(keys);
    }

    /** Rises whenever the content of {@link #current} changes. */
    @Override
    public long revision() {
        return state.read(EdgeDelivery::revision);
    }

    private static long revision(Handle handle) {
        return handle.createQuery("SELECT coalesce(max(revision), 0) FROM certificates")
                .mapTo(Long.class)
                .one();
    }

    /** @throws MasterKeyUnavailableException if the keys cannot be opened on this server */
    @Override
    public EdgeCertificates current() {
        long head = state.head();
        return state.read(handle -> {
            Map<String, byte[]> sealed = CertificateVault.sealed(handle);
            // A hostname that just moved to another org briefly has two rows; the newer one wins.
            Map<String, EdgeCertificates.Certificate> certificates = new TreeMap<>();
            List<EdgeCertificates.Challenge> challenges = new ArrayList<>();
            List<EdgeCertificates.Zone> zones = new ArrayList<>();
            List<Certificate> all = new ArrayList<>(Certificate.all(handle));
            // The cluster's wildcard wins over that of a route from before the domain became the app domain.
            all.sort(Comparator.comparing(Certificate::isClusterWide));
            for (Certificate certificate : all) {
                byte[] content = sealed.get(certificate.id());
                try {
                    if (content != null) {
                        certificates.put(certificate.hostname(), vault.open(certificate, content));
                    }
                } catch (SealBrokenException e) {
                    log.error(
                            "cannot open the key of a certificate; renew or upload it certificate={}",
                            certificate.id(),
                            e);
                }
                CertificateEvent.ChallengePublished challenge =
                        certificate.state().challenge();
                if (certificate.isClusterWide()) {
                    if (certificate.state().managed() && !Issuer.Policy.isLocal(certificate.hostname())) {
                        zones.add(new Delegation(certificate)
                                .zone(Edges.serving(handle).stream()
                                        .flatMap(EdgeDelivery::addresses)
                                        .toList()));
                    }
                } else if (challenge != null) {
                    challenges.add(new EdgeCertificates.Challenge(
                            certificate.hostname(), challenge.token(), challenge.keyAuthorization()));
                }
            }
            return new EdgeCertificates(
                    Math.max(head, revision(handle)), List.copyOf(certificates.values()), challenges, zones);
        });
    }

    /** Records that an edge serves this revision. */
    @Override
    public SystemMutations.Outcome acknowledge(String edgeId, long revision) {
        return system.run(new Actor("edge", edgeId), draft -> {
            Optional<SideRecord> known = state.side(KIND, edgeId);
            if (known.isEmpty() || number(known.get().content()) != revision) {
                draft.side(new SideOperation.Put(
                        KIND, edgeId, Long.toString(revision).getBytes(StandardCharsets.US_ASCII), null));
            }
        });
    }

    /**
     * Returns the edges that should serve the certificate, within the caller's transaction. An edge that never
     * acknowledged certificates does not serve HTTP and is left out.
     */
    static List<Recipient> recipients(Handle handle, Certificate certificate) {
        List<Edges.RouteOnEdge> reports = certificate.routes(handle).stream()
                .flatMap(route -> Edges.of(handle, route.id()).stream())
                .toList();
        return recipients(certificate, reports, Edges.serving(handle), acknowledged(handle));
    }

    /** Like {@link #recipients(Handle, Certificate)}, for any certificate without further queries. */
    static Function<Certificate, List<Recipient>> allRecipients(Handle handle) {
        record Name(@Nullable String orgId, @Nullable String hostname) {}
        Map<String, List<Edges.RouteOnEdge>> byRoute = Edges.byRoute(handle);
        Map<Name, List<Edges.RouteOnEdge>> reports = Routes.http(handle).stream()
                .collect(Collectors.groupingBy(
                        route ->
                                new Name(route.row().orgId(), route.definition().hostname()),
                        Collectors.flatMapping(
                                route -> byRoute.getOrDefault(route.id(), List.of()).stream(), Collectors.toList())));
        List<Edge> edges = Edges.serving(handle);
        Map<String, Long> acknowledged = acknowledged(handle);
        return certificate -> recipients(
                certificate,
                reports.getOrDefault(new Name(certificate.row().orgId(), certificate.hostname()), List.of()),
                edges,
                acknowledged);
    }

    private static Map<String, Long> acknowledged(Handle handle) {
        return handle.createQuery("SELECT key, content FROM log.side_records WHERE kind = :kind")
                .bind("kind", KIND)
                .map((row, context) -> Map.entry(row.getString("key"), number(row.getBytes("content"))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static List<Recipient> recipients(
            Certificate certificate,
            List<Edges.RouteOnEdge> reports,
            List<Edge> edges,
            Map<String, Long> acknowledged) {
        List<Recipient> recipients = new ArrayList<>();
        for (Edge edge : edges) {
            Long revision = acknowledged.get(edge.id());
            if (revision != null) {
                List<String> statuses = reports.stream()
                        .filter(report -> report.edgeId().equals(edge.id()))
                        .map(Edges.RouteOnEdge::status)
                        .toList();
                recipients.add(
                        certificate.isClusterWide()
                                ? new Recipient(edge, revision, true, true)
                                : new Recipient(edge, revision, !statuses.isEmpty(), statuses.contains("bound")));
            }
        }
        return recipients;
    }

    /** The addresses that the hostname's DNS records should have. */
    static List<String> addresses(List<Recipient> recipients) {
        return recipients.stream()
                .map(Recipient::edge)
                .flatMap(EdgeDelivery::addresses)
                .toList();
    }

    private static Stream<String> addresses(Edge edge) {
        return edge.addresses().valueStream().map(JsonNode::asText);
    }

    private static long number(byte[] content) {
        return Long.parseLong(new String(content, StandardCharsets.US_ASCII));
    }
}
