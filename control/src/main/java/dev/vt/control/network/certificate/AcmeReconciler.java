package dev.vt.control.network.certificate;

import dev.vt.control.crypto.ca.CertificateAuthority.Identity;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.EdgePresence;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.certificate.CertificateEvent.AttemptFailed;
import dev.vt.control.network.certificate.CertificateEvent.ChallengePublished;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import dev.vt.control.network.certificate.CertificateEvent.Source;
import dev.vt.control.network.certificate.EdgeDelivery.Recipient;
import dev.vt.eventlog.Actor;
import java.security.KeyPair;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders the certificates that are due, a few at a time, each on a virtual thread. An order that a failover interrupts
 * starts again. A hostname that returns to its org gets its retained certificate instead.
 */
final class AcmeReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(AcmeReconciler.class);
    private static final String NAME = "acme";
    private static final int MAX_ORDERS = 8;
    private static final Duration EDGE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration EDGE_POLL = Duration.ofMillis(100);

    private final StateReader state;
    private final SystemMutations system;
    private final CertificateVault vault;
    private final Supplier<Issuer.Policy> policies;
    private final EdgePresence presence;
    private final Clock clock;
    private final AcmeLedger ledger;

    AcmeReconciler(
            StateReader state,
            SystemMutations system,
            CertificateVault vault,
            Supplier<Issuer.Policy> policies,
            EdgePresence presence,
            Clock clock) {
        this.state = state;
        this.system = system;
        this.vault = vault;
        this.policies = policies;
        this.presence = presence;
        this.clock = clock;
        this.ledger = new AcmeLedger(state, system, Actor.system(NAME));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("certificate.")
                || eventType.startsWith("config.")
                || eventType.equals("edge.route_status_changed");
    }

    @Override
    public ReconcileReport reconcile() {
        List<Certificate> all = state.read(Certificate::all);
        if (all.isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        Issuer.Policy policy = policies.get();
        List<SystemMutations.Outcome> reused = all.stream()
                .filter(each -> each.state().current() == null && policy.issuer(each) instanceof Issuer.Acme)
                .map(each -> reuse(each, policy.acme().directory()))
                .filter(outcome -> !(outcome instanceof SystemMutations.Outcome.Unchanged))
                .toList();
        if (!reused.isEmpty()) {
            return ReconcileReport.of(all.size(), reused);
        }
        List<Certificate> due = due(all, policy);
        Optional<KeyPair> account = due.isEmpty() ? Optional.empty() : vault.accountKey(state, system);
        if (account.isEmpty()) {
            return ReconcileReport.of(all.size(), 0);
        }
        try (AcmeClient client = new AcmeClient(policy.acme(), account.get());
                ExecutorService orders = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<SystemMutations.Outcome>> running = due.stream()
                    .map(certificate ->
                            CompletableFuture.supplyAsync(() -> attempt(client, policy, certificate), orders))
                    .toList();
            return ReconcileReport.of(
                    all.size(), running.stream().map(CompletableFuture::join).toList());
        }
    }

    private SystemMutations.Outcome reuse(Certificate certificate, String directory) {
        return vault.hasRetained(state, certificate, directory)
                ? whileManaged(certificate, (draft, fresh) -> vault.reuse(draft, state, fresh, directory))
                : new SystemMutations.Outcome.Unchanged();
    }

    /** Those that have waited longest, and no more than the CA's limits allow together. */
    private List<Certificate> due(List<Certificate> all, Issuer.Policy policy) {
        Instant now = clock.instant();
        AcmeLimits limits = policy.limits();
        List<Certificate> due = new ArrayList<>();
        for (Certificate each : all.stream()
                .filter(each -> policy.issuer(each) instanceof Issuer.Acme)
                .sorted(Comparator.comparing(each -> each.row().updatedAt()))
                .toList()) {
            Issuer.Acme acme = new Issuer.Acme(each.hostname(), limits);
            // Without an edge that answers, validation could only fail and count against the CA's limits.
            if (due.size() < MAX_ORDERS
                    && CertificatePlanner.isDue(each.state(), acme, now)
                    && recipients(each).stream().anyMatch(Recipient::bound)) {
                due.add(each);
                limits = limits.charged(each.hostname(), acme.isRenewal(each.state()), now);
            }
        }
        return due;
    }

    private SystemMutations.Outcome attempt(AcmeClient client, Issuer.Policy policy, Certificate certificate) {
        Issuer.Acme acme = new Issuer.Acme(certificate.hostname(), policy.limits());
        try {
            Identity issued = client.order(
                    certificate.hostname(),
                    challenge -> publish(certificate, challenge),
                    ledger.meter(acme.config(), certificate.hostname(), acme.isRenewal(certificate.state())));
            if (!issued.chain().getFirst().getNotAfter().toInstant().isAfter(clock.instant())) {
                throw new IssuanceException(
                        Reason.CA_REJECTED,
                        "the CA returned an expired certificate; check the clocks of the server and the CA");
            }
            return store(certificate, issued, acme.config().directory());
        } catch (IssuanceException e) {
            log.warn(
                    "certificate not issued hostname={} reason={} detail={}",
                    certificate.hostname(),
                    e.reason().wire(),
                    e.getMessage());
            return whileManaged(
                    certificate,
                    (draft, fresh) -> fresh.append(
                            draft,
                            new AttemptFailed(
                                    e.reason(),
                                    String.valueOf(e.getMessage()),
                                    acme.settings(),
                                    CertificatePlanner.retryAt(
                                            fresh.state(), e.reason(), e.retryAfter(), draft.now()))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new SystemMutations.Outcome.Unchanged();
        }
    }

    /** If the route was deleted or a certificate uploaded during the order, the new one is retained for later. */
    private SystemMutations.Outcome store(Certificate certificate, Identity issued, String directory) {
        return system.asSystem(
                name(),
                draft -> state.read(handle -> Certificate.find(handle, certificate.id()))
                        .filter(fresh -> fresh.state().managed())
                        .ifPresentOrElse(
                                fresh -> vault.store(draft, fresh, issued, Source.ACME, directory),
                                () -> vault.retain(draft, certificate, issued, directory)));
    }

    /**
     * Waits until all edges serve the answer. Whether an edge follows another server or none is not known here, so one that stays
     * silent counts as disconnected after the timeout, unless it is connected to this server.
     */
    private void publish(Certificate certificate, ChallengePublished challenge)
            throws IssuanceException, InterruptedException {
        if (!(whileManaged(certificate, (draft, fresh) -> fresh.append(draft, challenge))
                instanceof SystemMutations.Outcome.Applied)) {
            throw new IssuanceException(Reason.EDGE_NOT_READY, "the challenge could not be published");
        }
        long revision = state.read(handle -> Certificate.find(handle, certificate.id()))
                .map(Certificate::revision)
                .orElse(0L);
        Predicate<Recipient> behind = each -> !each.routed() || each.acknowledged() < revision;
        long deadline = System.nanoTime() + EDGE_TIMEOUT.toNanos();
        List<Recipient> edges = recipients(certificate);
        while (edges.stream().anyMatch(behind) && System.nanoTime() - deadline < 0) {
            Thread.sleep(EDGE_POLL);
            edges = recipients(certificate);
        }
        boolean served = edges.stream().anyMatch(each -> each.has(revision));
        List<String> late = edges.stream()
                .filter(behind)
                .map(Recipient::edge)
                .filter(edge -> !served || presence.isConnected(edge.id()))
                .map(Edge::id)
                .toList();
        if (!served || !late.isEmpty()) {
            throw new IssuanceException(
                    Reason.EDGE_NOT_READY,
                    "edges did not acknowledge the challenge in time " + late
                            + "; an operator checks them with vt edges list");
        }
    }

    private List<Recipient> recipients(Certificate certificate) {
        return state.read(handle -> EdgeDelivery.recipients(handle, certificate));
    }

    /** Nothing is appended if the certificate was deleted or replaced by an upload during the order. */
    private SystemMutations.Outcome whileManaged(Certificate certificate, BiConsumer<Draft, Certificate> change) {
        return system.asSystem(
                name(),
                draft -> state.read(handle -> Certificate.find(handle, certificate.id()))
                        .filter(fresh -> fresh.state().managed())
                        .ifPresent(fresh -> change.accept(draft, fresh)));
    }
}
