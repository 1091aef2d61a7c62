package dev.vt.control.network.certificate;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.certificate.CertificateEvent.DnsChecked;
import dev.vt.control.network.hostname.DnsLookupException;
import dev.vt.control.network.hostname.DnsResolver;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Looks up the addresses of hostnames, and the delegation of the cluster's wildcard, and records what changed: every 15 s for a name without a valid certificate, with a failed renewal or with a change in the last hour, otherwise every 10 minutes.
 */
final class DnsMonitor implements Reconciler {
    private static final int MAX_LOOKUPS = 20;
    private static final int MAX_ADDRESSES = 32;
    private static final Duration URGENT = Duration.ofSeconds(15);
    private static final Duration ROUTINE = Duration.ofMinutes(10);

    /** For this long after a change, a user is likely to be correcting records. */
    private static final Duration RECENT = Duration.ofHours(1);

    /** Name servers that rotate addresses would otherwise cause an event with each lookup. */
    private static final Duration MIN_EVENT_GAP = Duration.ofHours(1);

    private final StateReader state;
    private final SystemMutations system;
    private final Supplier<Issuer.Policy> policies;
    private final Clock clock;

    /** By certificate id; a new leader starts empty. */
    private final Map<String, Instant> checked = new ConcurrentHashMap<>();

    private final Map<String, Instant> rotated = new ConcurrentHashMap<>();

    DnsMonitor(StateReader state, SystemMutations system, Supplier<Issuer.Policy> policies, Clock clock) {
        this.state = state;
        this.system = system;
        this.policies = policies;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "certificate-dns";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("certificate.") || eventType.startsWith("config.");
    }

    @Override
    public ReconcileReport reconcile() {
        List<Certificate> all = state.read(Certificate::all);
        Set<String> ids = all.stream().map(Certificate::id).collect(Collectors.toSet());
        checked.keySet().retainAll(ids);
        rotated.keySet().retainAll(ids);
        if (all.isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        Issuer.Policy policy = policies.get();
        Instant now = clock.instant();
        String server = policy.acme().dnsServer();
        DnsResolver resolver = server.isEmpty() ? DnsResolver.ofSystem() : DnsResolver.ofServer(server);
        try (ExecutorService lookups = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<SystemMutations.Outcome>> running = all.stream()
                    .filter(each -> policy.checksDns(each) && isDue(each, policy, now))
                    .sorted(Comparator.comparing(this::lastChecked))
                    .limit(MAX_LOOKUPS)
                    .map(each -> CompletableFuture.supplyAsync(() -> check(each, resolver, now), lookups))
                    .toList();
            return ReconcileReport.of(
                    running.size(),
                    running.stream().map(CompletableFuture::join).toList());
        }
    }

    private Instant lastChecked(Certificate certificate) {
        return checked.getOrDefault(certificate.id(), Instant.EPOCH);
    }

    private boolean isDue(Certificate certificate, Issuer.Policy policy, Instant now) {
        CertificateState served = policy.served(certificate).state();
        boolean urgent = !served.validAt(now)
                || (certificate.state().validAt(now) && served.attempts().last() != null)
                || now.isBefore(certificate.row().updatedAt().plus(RECENT));
        Instant last = lastChecked(certificate);
        return !now.isBefore(last.plus(urgent ? URGENT : ROUTINE)) || wasIssuedSince(certificate, last);
    }

    /** A new certificate suggests that the records have been corrected. */
    private static boolean wasIssuedSince(Certificate certificate, Instant time) {
        return certificate.state().issuedAt().stream().anyMatch(time::isBefore);
    }

    private SystemMutations.Outcome check(Certificate certificate, DnsResolver resolver, Instant now) {
        checked.put(certificate.id(), now);
        Optional<DnsChecked> result = certificate.isClusterWide()
                ? Optional.of(checkDelegation(new Delegation(certificate), resolver))
                : checkAddresses(certificate, resolver);
        if (result.isEmpty() || !isNews(certificate, result.get(), now)) {
            return new SystemMutations.Outcome.Unchanged();
        }
        return system.asSystem(
                name(),
                draft -> state.read(handle -> Certificate.find(handle, certificate.id()))
                        .ifPresent(fresh -> fresh.append(draft, result.get())));
    }

    private static DnsChecked checkDelegation(Delegation delegation, DnsResolver resolver) {
        try {
            return new DnsChecked(List.of(), resolver.texts(delegation.name()).contains(delegation.marker()));
        } catch (DnsLookupException unanswered) {
            // This is how a resolver reports that the name is delegated and no edge answers.
            return new DnsChecked(List.of(), false);
        }
    }

    private Optional<DnsChecked> checkAddresses(Certificate certificate, DnsResolver resolver) {
        List<String> found;
        try {
            found = resolver.addresses(certificate.hostname()).stream()
                    .sorted()
                    .limit(MAX_ADDRESSES)
                    .toList();
        } catch (DnsLookupException unanswered) {
            // The last result stays; without one the certificate shows that DNS is unchecked.
            return Optional.empty();
        }
        List<String> edges = EdgeDelivery.addresses(state.read(handle -> EdgeDelivery.recipients(handle, certificate)));
        return Optional.of(new DnsChecked(
                found, DnsAdvice.of(certificate.hostname(), found, edges).allowsValidation()));
    }

    private boolean isNews(Certificate certificate, DnsChecked result, Instant now) {
        DnsChecked known = certificate.state().dns();
        if (known == null
                || known.correct() != result.correct()
                || known.addresses().size() != result.addresses().size()) {
            return true;
        }
        if (known.equals(result)
                || now.isBefore(
                        rotated.getOrDefault(certificate.id(), Instant.EPOCH).plus(MIN_EVENT_GAP))) {
            return false;
        }
        rotated.put(certificate.id(), now);
        return true;
    }
}
