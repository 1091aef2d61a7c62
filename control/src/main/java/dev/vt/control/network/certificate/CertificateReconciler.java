package dev.vt.control.network.certificate;

import dev.vt.control.crypto.ca.Authorities;
import dev.vt.control.crypto.ca.AuthoritySet;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.certificate.CertificateEvent.Issued;
import dev.vt.control.network.certificate.CertificateEvent.Source;
import dev.vt.control.network.route.Route;
import dev.vt.control.network.route.Routes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Maintains one certificate for each hostname with an HTTP route, issues those of local names, and withdraws those that the
 * cluster's wildcard replaces. It makes no network calls.
 */
final class CertificateReconciler implements Reconciler {
    private record Name(@Nullable String orgId, @Nullable String hostname) {}

    private final StateReader state;
    private final SystemMutations system;
    private final CertificateVault vault;
    private final Supplier<Issuer.Policy> policies;
    private final Supplier<AuthoritySet> authorities;
    private final Clock clock;

    CertificateReconciler(
            StateReader state,
            SystemMutations system,
            CertificateVault vault,
            Supplier<Issuer.Policy> policies,
            Supplier<AuthoritySet> authorities,
            Clock clock) {
        this.state = state;
        this.system = system;
        this.vault = vault;
        this.policies = policies;
        this.authorities = authorities;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "certificates";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(10);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("route.")
                || eventType.startsWith("certificate.")
                || eventType.startsWith("server.")
                || eventType.equals(Authorities.CHANGED);
    }

    @Override
    public ReconcileReport reconcile() {
        Map<Name, List<Route>> wanted = state.read(Routes::http).stream()
                .collect(Collectors.groupingBy(
                        route ->
                                new Name(route.row().orgId(), route.definition().hostname()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<Certificate> existing = state.read(Certificate::all);
        if (wanted.isEmpty() && existing.isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        Issuer.Policy policy = policies.get();
        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        for (Certificate certificate : existing) {
            List<Route> routes = wanted.remove(new Name(certificate.row().orgId(), certificate.hostname()));
            Issuer issuer = policy.issuer(certificate);
            if (!certificate.isClusterWide() && (routes == null || !isUsedByItsEnv(certificate, routes))) {
                outcomes.add(change(certificate, this::deleteOrTransfer));
            } else if (isSignable(certificate, issuer, clock.instant()) || isUnwanted(certificate, issuer)) {
                // The wildcard can have changed since the policy was read.
                outcomes.add(change(
                        certificate,
                        (draft, fresh) ->
                                issueOrWithdraw(draft, fresh, policies.get().issuer(fresh))));
            }
        }
        wanted.values()
                .forEach(routes ->
                        outcomes.add(system.asSystem(name(), draft -> createIfAbsent(draft, routes.getFirst()))));
        return ReconcileReport.of(existing.size(), outcomes);
    }

    private SystemMutations.Outcome change(Certificate certificate, BiConsumer<Draft, Certificate> change) {
        return system.asSystem(
                name(),
                draft -> state.read(handle -> Certificate.find(handle, certificate.id()))
                        .ifPresent(fresh -> change.accept(draft, fresh)));
    }

    private void createIfAbsent(Draft draft, Route route) {
        String orgId = Objects.requireNonNull(route.row().orgId());
        String hostname = Objects.requireNonNull(route.definition().hostname());
        if (state.read(handle -> Certificate.find(handle, orgId, hostname)).isEmpty()) {
            Certificate.create(draft, route);
        }
    }

    private static boolean isUsedByItsEnv(Certificate certificate, List<Route> routes) {
        return routes.stream()
                .anyMatch(route ->
                        Objects.equals(route.row().envId(), certificate.row().envId()));
    }

    /** If other environments still use the hostname, one of them gets the certificate in the same batch, so edges see no gap. */
    private void deleteOrTransfer(Draft draft, Certificate certificate) {
        List<Route> routes = state.read(certificate::routes);
        if (isUsedByItsEnv(certificate, routes)) {
            return;
        }
        CertificateVault.delete(draft, certificate);
        if (routes.isEmpty() || hasSuccessor(certificate)) {
            vault.retain(draft, state, certificate);
        } else {
            vault.copy(draft, state, certificate, Certificate.create(draft, routes.getFirst()));
        }
    }

    /** Earlier releases created a second row when a hostname moved to another environment. */
    private boolean hasSuccessor(Certificate certificate) {
        String orgId = Objects.requireNonNull(certificate.row().orgId());
        return state.read(handle -> Certificate.find(handle, orgId, certificate.hostname()))
                .filter(newest -> !newest.id().equals(certificate.id()))
                .isPresent();
    }

    private void issueOrWithdraw(Draft draft, Certificate certificate, Issuer issuer) {
        if (isUnwanted(certificate, issuer)) {
            vault.retain(draft, state, certificate);
            certificate.append(draft, new CertificateEvent.Withdrawn());
            CertificateVault.shred(draft, certificate);
        } else if (isSignable(certificate, issuer, draft.now())) {
            CertificateAuthority ca = authorities.get().issuer();
            vault.store(
                    draft,
                    certificate,
                    ca.routeIdentity(certificate.hostname()),
                    Source.CLUSTER_CA,
                    CertificateAuthority.fingerprint(ca.certificate()));
        }
    }

    private static boolean isSignable(Certificate certificate, Issuer issuer, Instant now) {
        return issuer instanceof Issuer.ClusterCa && CertificatePlanner.isDue(certificate.state(), issuer, now);
    }

    /** Whether the cluster's wildcard replaces a managed certificate, or a server has taken a name that the cluster's CA signed for. */
    private static boolean isUnwanted(Certificate certificate, Issuer issuer) {
        Issued current = certificate.state().current();
        return current != null
                && certificate.state().managed()
                && (issuer instanceof Issuer.Covered
                        || (issuer instanceof Issuer.None && current.source() == Source.CLUSTER_CA));
    }
}
