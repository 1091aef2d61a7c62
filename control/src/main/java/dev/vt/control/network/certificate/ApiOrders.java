package dev.vt.control.network.certificate;

import dev.vt.control.cluster.config.section.AcmeSection;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.crypto.ca.CertificateAuthority.Identity;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.certificate.CertificateEvent.AttemptFailed;
import dev.vt.control.network.certificate.CertificateEvent.Issued;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import dev.vt.control.network.certificate.CertificateEvent.Source;
import dev.vt.eventlog.Actor;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders the certificate of the API's public name, with the backoff and the limits of a route's certificate. The
 * failures are stored in the data directory, so a restart does not shorten the backoff. Deleting the error file lifts
 * it, as {@code vt certs renew} does for a route. Used by one thread.
 */
final class ApiOrders {
    private static final Logger log = LoggerFactory.getLogger(ApiOrders.class);
    private static final String ATTEMPTS_FILE = "api-certificate.attempts";

    /** Bounds the orders if the CA's certificates are due as soon as they are issued. */
    private static final Duration MIN_INTERVAL = Duration.ofMinutes(15);

    /** @param otherServers makes them respond to a challenge too, because the CA may reach any server */
    record Wiring(
            String serverId,
            StateReader state,
            SystemMutations system,
            CertificateVault vault,
            Clock clock,
            AcmeClient.Responder otherServers) {}

    record Saved(String domain, CertificateState.Attempts attempts) {}

    private final ApiCertificateSource.Acme source;
    private final Path attemptsFile;
    private final Path errorFile;
    private final Wiring wiring;
    private final AcmeLedger ledger;
    private CertificateState.Attempts attempts;
    private Instant quietUntil = Instant.EPOCH;

    ApiOrders(ApiCertificateSource.Acme source, Path dataDir, Wiring wiring) {
        this.source = source;
        this.attemptsFile = dataDir.resolve(ATTEMPTS_FILE);
        this.errorFile = dataDir.resolve(ApiCertificate.ERROR_FILE);
        this.wiring = wiring;
        this.ledger = new AcmeLedger(wiring.state(), wiring.system(), new Actor("server", wiring.serverId()));
        this.attempts = load().orElse(CertificateState.NEW.attempts());
    }

    private Optional<CertificateState.Attempts> load() {
        if (!Files.exists(attemptsFile)) {
            return Optional.empty();
        }
        try {
            return Optional.of(RecordJson.read(Json.parse(Files.readAllBytes(attemptsFile)), Saved.class))
                    .filter(saved -> saved.domain().equals(source.domain()))
                    .map(Saved::attempts);
        } catch (IOException | RuntimeException e) {
            log.warn("ignoring the unreadable backoff of the API certificate file={}", attemptsFile, e);
            return Optional.empty();
        }
    }

    /**
     * Waits for {@code acme.email}, so that a new server contacts no CA before the operator has configured one.
     *
     * @param served the current certificate, if any
     * @return the new certificate; empty if none is due or the order failed
     */
    Optional<Identity> orderIfDue(AcmeSection config, ApiChallenges.Ports ports, @Nullable X509Certificate served)
            throws IOException, InterruptedException {
        Instant now = wiring.clock().instant();
        if (config.email().isEmpty() || now.isBefore(quietUntil) || (served != null && now.isBefore(renewAt(served)))) {
            return Optional.empty();
        }
        Issued current = served == null ? null : Issued.of(Source.ACME, config.directory(), served);
        CertificateState state = new CertificateState(true, current, null, attempts, null, null, List.of());
        if (attempts.last() != null && !attempts.hurried() && !Files.exists(errorFile)) {
            state = record(state, new CertificateEvent.RenewalRequested());
        }
        Issuer.Acme acme =
                new Issuer.Acme(source.domain(), wiring.state().read(handle -> AcmeLedger.read(handle, config)));
        if (CertificatePlanner.isDue(state, acme, now)) {
            try {
                Identity issued = order(acme, ports, acme.isRenewal(state));
                quietUntil = now.plus(MIN_INTERVAL);
                attempts = CertificateState.NEW.attempts();
                return Optional.of(issued);
            } catch (IssuanceException e) {
                log.warn("API certificate not issued domain={} detail={}", source.domain(), e.getMessage());
                Instant retryAt = CertificatePlanner.retryAt(
                        state, e.reason(), e.retryAfter(), wiring.clock().instant());
                state = record(
                        state, new AttemptFailed(e.reason(), String.valueOf(e.getMessage()), acme.settings(), retryAt));
            }
        }
        explain(state, acme);
        return Optional.empty();
    }

    /** Called once the new certificate is on disk. */
    void clearFailures() throws IOException {
        Files.deleteIfExists(attemptsFile);
        Files.deleteIfExists(errorFile);
    }

    private CertificateState record(CertificateState state, CertificateEvent event) {
        CertificateState next = state.evolve(event, wiring.clock().instant());
        attempts = next.attempts();
        DataDir.publish(attemptsFile, CanonicalJson.text(RecordJson.write(new Saved(source.domain(), attempts))));
        return next;
    }

    private void explain(CertificateState state, Issuer.Acme acme) throws IOException {
        String text = CertificatePlanner.limitedBy(state, acme)
                        .map(AcmeLimits.Wait::detail)
                        .orElseGet(() -> Objects.requireNonNull(attempts.last()).detail() + "; the next attempt is at "
                                + CertificatePlanner.nextAttempt(state, acme).orElseThrow())
                + "\n";
        if (!Files.exists(errorFile) || !Files.readString(errorFile).equals(text)) {
            DataDir.publish(errorFile, text);
        }
    }

    private static Instant renewAt(X509Certificate certificate) {
        Instant from = certificate.getNotBefore().toInstant();
        Duration life = Duration.between(from, certificate.getNotAfter().toInstant());
        return from.plus(life.multipliedBy(2).dividedBy(3));
    }

    private Identity order(Issuer.Acme acme, ApiChallenges.Ports ports, boolean renewal)
            throws IssuanceException, InterruptedException {
        String domain = source.domain();
        if (!(new Issuer.Policy(acme.limits(), false, "", Set.of(), null).issuer(domain) instanceof Issuer.Acme)) {
            throw new IssuanceException(
                    Reason.CA_REJECTED, "public CAs issue no certificate for the reserved name " + domain);
        }
        KeyPair account = wiring.vault()
                .accountKey(wiring.state(), wiring.system())
                .orElseThrow(() -> new IssuanceException(Reason.CA_UNREACHABLE, "cannot store the ACME account key"));
        try (AcmeClient client = new AcmeClient(acme.config(), account);
                ApiChallenges challenges = new ApiChallenges(source, ports)) {
            AcmeClient.Responder everywhere = challenge -> {
                challenges.publish(challenge);
                wiring.otherServers().publish(challenge);
            };
            return client.order(domain, everywhere, ledger.meter(acme.config(), domain, renewal));
        }
    }
}
