package dev.vt.control.network.certificate;

import dev.vt.control.cluster.config.section.AcmeSection;
import dev.vt.control.crypto.ca.CertificateAuthority.Identity;
import dev.vt.control.network.certificate.CertificateEvent.ChallengePublished;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import dev.vt.kernel.Hostname;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Challenge;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/** Orders certificates from an ACME directory (RFC 8555) by HTTP-01, or by DNS-01 for a wildcard. Thread-safe; every wait is bounded. */
final class AcmeClient implements AutoCloseable {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration FIRST_POLL = Duration.ofMillis(250);
    private static final Duration MAX_POLL = Duration.ofSeconds(4);
    /** No limit of Let's Encrypt lasts longer, and a wrong header must not block a name for good. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofDays(7);

    private static final Set<Status> IN_PROGRESS = Set.of(Status.PENDING, Status.PROCESSING);

    /** Publishes the response to a challenge, and returns when the CA can fetch it. */
    @FunctionalInterface
    interface Responder {
        void publish(ChallengePublished challenge) throws IssuanceException, InterruptedException;
    }

    /** Counts one order against the CA's limits. */
    interface Meter {
        /** Called before the certificate is requested, so that it counts even if this server fails before it arrives. */
        void charge() throws IssuanceException;

        /** The CA has stated that it issued no certificate. */
        void refund();

        /** The CA has answered {@code rateLimited}. */
        void refusedUntil(Instant until);
    }

    private final AcmeSection config;
    private final KeyPair accountKey;
    private final HttpClient http;
    private @Nullable Login login;

    AcmeClient(AcmeSection config, KeyPair accountKey) {
        this.config = config;
        this.accountKey = accountKey;
        this.http = HttpClient.newBuilder()
                .connectTimeout(REQUEST_TIMEOUT)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .sslContext(trusting(config.trustedCa()))
                .build();
    }

    /** Orders a certificate for the hostname, with a new key. */
    Identity order(String hostname, Responder responder, Meter meter) throws IssuanceException, InterruptedException {
        try {
            Order order = login().newOrder().domain(hostname).create();
            for (Authorization authorization : order.getAuthorizations()) {
                if (authorization.getStatus() != Status.VALID) {
                    validate(
                            Hostname.isWildcard(hostname)
                                    ? byDns(authorization, responder)
                                    : byHttp(authorization, responder));
                }
            }
            KeyPair key = CertificateKeys.generate();
            order.fetch();
            if (settled(order) == Status.READY) {
                finalizeOrder(order, key, meter);
            }
            if (settled(order) != Status.VALID) {
                throw new IssuanceException(
                        Reason.CA_REJECTED, "the CA did not complete the order: " + explained(order.getError()));
            }
            List<X509Certificate> chain = order.getCertificate().getCertificateChain();
            if (chain.isEmpty() || !CertificateKeys.matches(key.getPrivate(), chain.getFirst())) {
                throw new IssuanceException(Reason.CA_REJECTED, "the CA returned a certificate for another key");
            }
            return new Identity(key.getPrivate(), chain);
        } catch (AcmeLazyLoadingException e) {
            throw failure(Objects.requireNonNullElse(e.getCause(), e), meter);
        } catch (AcmeException | RuntimeException e) {
            // acme4j reports malformed responses with unchecked exceptions. Without a recorded failure there would be
            // no backoff.
            throw failure(e, meter);
        }
    }

    private static void finalizeOrder(Order order, KeyPair key, Meter meter)
            throws AcmeException, IssuanceException, InterruptedException {
        meter.charge();
        try {
            order.execute(key);
        } catch (AcmeServerException refused) {
            meter.refund();
            throw refused;
        }
        order.fetch();
        if (settled(order) == Status.INVALID) {
            meter.refund();
        }
    }

    private static Challenge byDns(Authorization authorization, Responder responder)
            throws IssuanceException, InterruptedException {
        Dns01Challenge challenge = authorization
                .findChallenge(Dns01Challenge.class)
                .orElseThrow(() ->
                        new IssuanceException(Reason.CA_REJECTED, "the CA offers no DNS-01 challenge for this name"));
        responder.publish(new ChallengePublished("", challenge.getDigest()));
        return challenge;
    }

    private static Challenge byHttp(Authorization authorization, Responder responder)
            throws IssuanceException, InterruptedException {
        Http01Challenge challenge = authorization
                .findChallenge(Http01Challenge.class)
                .orElseThrow(() ->
                        new IssuanceException(Reason.CA_REJECTED, "the CA offers no HTTP-01 challenge for this name"));
        if (challenge.getToken().length() > 256) {
            throw new IssuanceException(
                    Reason.CA_REJECTED, "the CA sent a challenge token of more than 256 characters");
        }
        responder.publish(new ChallengePublished(challenge.getToken(), challenge.getAuthorization()));
        return challenge;
    }

    private static void validate(Challenge challenge) throws AcmeException, IssuanceException, InterruptedException {
        if (challenge.getStatus() == Status.PENDING) {
            challenge.trigger();
        }
        if (settled(challenge) != Status.VALID) {
            throw new IssuanceException(
                    Reason.VALIDATION_FAILED, "the CA could not validate the name: " + explained(challenge.getError()));
        }
    }

    /** Registers the account, or finds the one that has this key, and brings its contact up to date. */
    private synchronized Login login() throws AcmeException {
        if (login == null) {
            Session session = new Session(URI.create(config.directory()), new GenericAcmeProvider() {
                @Override
                public HttpClient createHttpClient(NetworkSettings settings) {
                    return http;
                }
            });
            session.networkSettings().setTimeout(REQUEST_TIMEOUT);
            AccountBuilder builder = new AccountBuilder().useKeyPair(accountKey).agreeToTermsOfService();
            if (!config.email().isEmpty()) {
                builder.addEmail(config.email());
            }
            Login found = builder.createLogin(session);
            updateContact(found.getAccount());
            login = found;
        }
        return login;
    }

    private void updateContact(Account account) throws AcmeException {
        if (!config.email().isEmpty()
                && !account.getContacts().equals(List.of(URI.create("mailto:" + config.email())))) {
            Account.EditableAccount edit = account.modify();
            edit.getContacts().clear();
            edit.addEmail(config.email()).commit();
        }
    }

    /** Polls until the resource is no longer in progress; acme4j's own loop would pause three seconds each time. */
    private static Status settled(PollableResource resource)
            throws AcmeException, IssuanceException, InterruptedException {
        Instant deadline = Instant.now().plus(POLL_TIMEOUT);
        Duration pause = FIRST_POLL;
        while (IN_PROGRESS.contains(resource.getStatus())) {
            Thread.sleep(pause);
            Optional<Instant> retryAfter = resource.fetch();
            Instant now = Instant.now();
            pause = retryAfter
                    .map(at -> Duration.between(now, at))
                    .filter(Duration::isPositive)
                    .orElse(pause.compareTo(MAX_POLL) < 0 ? pause.multipliedBy(2) : MAX_POLL);
            if (IN_PROGRESS.contains(resource.getStatus()) && now.plus(pause).isAfter(deadline)) {
                throw new IssuanceException(
                        Reason.CA_REJECTED,
                        "the CA did not finish within " + POLL_TIMEOUT.toSeconds() + " s",
                        retryAfter.map(AcmeClient::bounded).orElse(null),
                        null);
            }
        }
        return resource.getStatus();
    }

    private IssuanceException failure(Throwable cause, Meter meter) {
        String directory = "the ACME directory " + config.directory();
        return switch (cause) {
            case AcmeRateLimitedException limited -> {
                Instant until = limited.getRetryAfter().map(AcmeClient::bounded).orElse(null);
                if (until != null) {
                    meter.refusedUntil(until);
                }
                yield new IssuanceException(
                        Reason.RATE_LIMITED, "the CA's rate limit is reached: " + limited.getMessage(), until, cause);
            }
            case AcmeServerException refused ->
                new IssuanceException(
                        refused.getType().toString().matches(".*:(serverInternal|badNonce)")
                                ? Reason.CA_UNREACHABLE
                                : Reason.CA_REJECTED,
                        "the CA refused the request: " + refused.getMessage(),
                        null,
                        cause);
            case AcmeNetworkException network
            when network.getCause() instanceof SSLHandshakeException handshake ->
                new IssuanceException(
                        Reason.CA_UNREACHABLE,
                        "the certificate of " + directory
                                + " is not trusted; an operator sets its CA in acme.trusted_ca ("
                                + handshake.getMessage() + ")",
                        null,
                        cause);
            case AcmeNetworkException network ->
                new IssuanceException(
                        Reason.CA_UNREACHABLE,
                        "cannot reach " + directory + " (" + network.getCause() + ")",
                        null,
                        cause);
            default ->
                new IssuanceException(
                        Reason.CA_UNREACHABLE,
                        "unexpected response from " + directory + ": " + cause.getMessage(),
                        null,
                        cause);
        };
    }

    /** Also rounds up to whole seconds, the precision of a backoff. */
    private static Instant bounded(Instant retryAfter) {
        Instant max = Instant.now().plus(MAX_RETRY_AFTER);
        return (retryAfter.isAfter(max) ? max : retryAfter).plusMillis(999).truncatedTo(ChronoUnit.SECONDS);
    }

    private static String explained(Optional<Problem> problem) {
        return problem.map(Problem::toString).orElse("no reason given");
    }

    /** Trusts the given CAs, or the system's if there are none. */
    private static SSLContext trusting(String pem) {
        try {
            if (pem.isEmpty()) {
                return SSLContext.getDefault();
            }
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (var ca : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))) {
                store.setCertificateEntry("ca-" + store.size(), ca);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("acme.trusted_ca was validated when it was set", e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
