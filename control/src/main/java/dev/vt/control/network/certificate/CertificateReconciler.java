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
import dev.vt.eventlog.Precondition;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Maintains one certificate for each hostname with an HTTP route, and issues those of local names. It makes no network
 * calls.
 */
final class CertificateReconciler implements Reconciler {
    private record Name(@Nullable String envId, @Nullable String hostname) {}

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
        Map<Name, Route> wanted = new LinkedHashMap<>();
        state.read(Routes::http)
                .forEach(route -> wanted.putIfAbsent(
                        new Name(route.row().envId(), route.definition().hostname()), route));
        List<Certificate> existing = state.read(Certificate::all);
        if (wanted.isEmpty() && existing.isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        Issuer.Policy policy = policies.get();
        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        for (Certificate certificate : existing) {
            if (wanted.remove(new Name(certificate.envId(), certificate.hostname())) == null) {
                outcomes.add(change(certificate, this::deleteIfUnused));
            } else if (Issuer.Policy.isLocal(certificate.hostname())) {
                Issuer issuer = policy.issuer(certificate.hostname());
                if (CertificatePlanner.isDue(certificate.state(), issuer, clock.instant())
                        || isForbidden(certificate, issuer)) {
                    outcomes.add(change(certificate, (draft, fresh) -> issueOrWithdraw(draft, fresh, issuer)));
                }
            }
        }
        wanted.values().forEach(route -> outcomes.add(system.asSystem(name(), draft -> createIfAbsent(draft, route))));
        return ReconcileReport.of(existing.size(), outcomes);
    }

    private SystemMutations.Outcome change(Certificate certificate, BiConsumer<Draft, Certificate> change) {
        return system.asSystem(
                name(),
                draft -> state.read(handle -> Certificate.find(handle, certificate.id()))
                        .ifPresent(fresh -> change.accept(draft, fresh)));
    }

    private void createIfAbsent(Draft draft, Route route) {
        String envId = Objects.requireNonNull(route.row().envId());
        String hostname = Objects.requireNonNull(route.definition().hostname());
        if (state.read(handle -> Certificate.find(handle, envId, hostname)).isEmpty()) {
            Certificate.create(draft, route);
        }
    }

    private void deleteIfUnused(Draft draft, Certificate certificate) {
        if (state.read(handle -> Routes.http(handle, certificate.envId(), certificate.hostname()))
                .isEmpty()) {
            certificate.append(draft, new CertificateEvent.Deleted());
            draft.require(new Precondition.ReleaseAll(certificate.key()));
            vault.retain(draft, state, certificate);
            CertificateVault.shred(draft, certificate);
        }
    }

    private void issueOrWithdraw(Draft draft, Certificate certificate, Issuer issuer) {
        if (isForbidden(certificate, issuer)) {
            certificate.append(draft, new CertificateEvent.Withdrawn());
            CertificateVault.shred(draft, certificate);
        } else if (CertificatePlanner.isDue(certificate.state(), issuer, draft.now())) {
            CertificateAuthority ca = authorities.get().issuer();
            vault.store(
                    draft,
                    certificate,
                    ca.routeIdentity(certificate.hostname()),
                    Source.CLUSTER_CA,
                    CertificateAuthority.fingerprint(ca.certificate()));
        }
    }

    /** Whether a server has taken the name since the cluster's CA signed for it. */
    private static boolean isForbidden(Certificate certificate, Issuer issuer) {
        Issued current = certificate.state().current();
        return issuer instanceof Issuer.None && current != null && current.source() == Source.CLUSTER_CA;
    }
}
