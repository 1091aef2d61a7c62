package dev.vt.control.network.certificate;

import dev.vt.api.edge.EdgeCertificates.Zone;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.crypto.ca.AuthoritySet;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.EdgePresence;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.route.RouteCertificates;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;

/** Registers certificates of HTTP routes. */
public final class CertificateFeature implements Feature, RouteCertificates {
    /** @param development whether the server runs with {@code --dev} */
    public record Wiring(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Envs envs,
            EdgePresence presence,
            KeyWrapper keys,
            Supplier<AuthoritySet> authorities,
            boolean development,
            ServerNames serverNames,
            Clock clock) {}

    private final Wiring wiring;
    private final CertificateVault vault;

    public CertificateFeature(Wiring wiring) {
        this.wiring = wiring;
        this.vault = new CertificateVault(wiring.keys());
    }

    @Override
    public String name() {
        return "certificate";
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(
                new OverviewSource.Problems(
                        "certificates",
                        Access.org("routes:read"),
                        visible -> wiring.state().read(handle -> problems(handle, visible))),
                OverviewSource.problems(
                        "the wildcard certificate",
                        Access.operator("cluster:read"),
                        () -> wiring.state().read(this::wildcardProblems)));
    }

    @Override
    public List<Endpoint> endpoints() {
        return new CertificateHandlers(
                        wiring.mutations(),
                        wiring.state(),
                        wiring.envs(),
                        vault,
                        this::policy,
                        wiring.authorities(),
                        wiring.clock())
                .endpoints();
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(
                new CertificateReconciler(
                        wiring.state(), wiring.system(), vault, this::policy, wiring.authorities(), wiring.clock()),
                new AcmeReconciler(
                        wiring.state(), wiring.system(), vault, this::policy, wiring.presence(), wiring.clock()),
                new DnsMonitor(wiring.state(), wiring.system(), this::policy, wiring.clock()));
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new CertificateProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        CertificateEvent.CODEC.register(schemas);
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(CertificateVault.RECORDS);
    }

    @Override
    public Optional<Unavailable> unavailable(Handle handle, String orgId, String hostname) {
        Certificate certificate = Certificate.find(handle, orgId, hostname).orElse(null);
        if (certificate == null) {
            return Optional.of(new Unavailable(false, "the certificate is being issued"));
        }
        List<EdgeDelivery.Recipient> edges = EdgeDelivery.recipients(handle, certificate);
        Issuer.Policy policy = policy(handle);
        long firstRevision = policy.served(certificate).firstRevision();
        return CertificateStatus.of(certificate, policy, edges, wiring.clock().instant())
                .unavailable()
                .or(() -> edges.stream().anyMatch(edge -> edge.has(firstRevision))
                        ? Optional.empty()
                        : Optional.of(new Unavailable(false, "the certificate has not reached an edge yet")));
    }

    /** Sets the gauges of the certificates. Edges are not read, because the state does not depend on them. */
    public void publishGauges(ServerMetrics metrics) {
        Issuer.Policy policy = policy();
        Instant now = wiring.clock().instant();
        CertificateGauges.publish(
                metrics,
                wiring.state().read(Certificate::all).stream()
                        .map(each -> CertificateStatus.of(each, policy, List.of(), now))
                        .filter(status -> status.coveredBy() == null)
                        .toList());
    }

    private List<ActiveProblem> problems(Handle handle, Predicate<Owner> visible) {
        Issuer.Policy policy = policy(handle);
        Instant now = wiring.clock().instant();
        Function<Certificate, List<EdgeDelivery.Recipient>> recipients = EdgeDelivery.allRecipients(handle);
        return Certificate.all(handle).stream()
                .filter(each -> !each.isClusterWide() && visible.test(each.row().owner()))
                .flatMap(each -> CertificateProblems.of(
                        Subject.env(each.row().owner()),
                        CertificateStatus.of(each, policy, recipients.apply(each), now),
                        now)
                        .stream())
                .toList();
    }

    private List<ActiveProblem> wildcardProblems(Handle handle) {
        Instant now = wiring.clock().instant();
        List<ActiveProblem> problems = new ArrayList<>();
        Certificate.clusterWide(handle).ifPresent(wildcard -> {
            List<EdgeDelivery.Recipient> edges = EdgeDelivery.recipients(handle, wildcard);
            CertificateProblems.ofWildcard(CertificateStatus.of(wildcard, policy(handle), edges, now), now)
                    .ifPresent(problems::add);
            edges.forEach(each -> dnsPortProblem(each.edge()).ifPresent(problems::add));
        });
        return problems;
    }

    private Optional<ActiveProblem> dnsPortProblem(Edge edge) {
        return wiring.presence()
                .last(edge.id())
                .map(last -> last.observed()
                        .path("conditions")
                        .path(Zone.PORT_UNAVAILABLE)
                        .textValue())
                .map(cause -> ActiveProblem.warning(
                        Zone.PORT_UNAVAILABLE,
                        Subject.inCluster(Subject.Kind.EDGE, edge.id(), edge.name()),
                        "edge " + edge.name() + " cannot answer DNS challenges",
                        cause,
                        "on the edge, find the program that has the port: sudo ss -lunp 'sport = :53'"));
    }

    private Issuer.Policy policy() {
        return wiring.state().read(this::policy);
    }

    private Issuer.Policy policy(Handle handle) {
        return new Issuer.Policy(
                AcmeLedger.read(handle, ConfigWatch.asOf(handle).acme()),
                wiring.development(),
                wiring.authorities().get().fingerprints().getFirst(),
                wiring.serverNames().all(handle),
                Certificate.clusterWide(handle)
                        .flatMap(wildcard ->
                                ValidWildcard.of(wildcard, wiring.clock().instant()))
                        .orElse(null));
    }
}
