package dev.vt.control.crypto.ca;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews this server's certificates after two thirds of their lifetime, with a new key and without a restart. A server
 * holds the CA key, so it signs them itself. Peers accept any certificate that the CA signed, so the old one stays
 * valid until it expires. One virtual thread checks once an hour.
 */
public final class ServerCertificates implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ServerCertificates.class);
    private static final Duration PERIOD = Duration.ofHours(1);

    /**
     * This server's identity among the other servers, in Raft mode.
     *
     * @param hosts the names and addresses at which other servers reach it
     */
    public record Member(Path dataDir, String serverId, String clusterId, List<String> hosts, RaftTls raft) {
        public Member {
            hosts = List.copyOf(hosts);
        }
    }

    private final Supplier<AuthoritySet> authorities;
    private final ServerTls tls;
    private final @Nullable Member member;
    private final Clock clock;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("server-certificates").unstarted(this::run);

    public ServerCertificates(Supplier<AuthoritySet> authorities, ServerTls tls, @Nullable Member member, Clock clock) {
        this.authorities = authorities;
        this.tls = tls;
        this.member = member;
        this.clock = clock;
    }

    /** Returns whether two thirds of the certificate's lifetime have passed, or a clock that was ahead dated it. */
    static boolean isDue(X509Certificate certificate, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        Duration life = Duration.between(from, certificate.getNotAfter().toInstant());
        return now.isBefore(from)
                || !now.isBefore(from.plus(life.multipliedBy(2).dividedBy(3)));
    }

    /**
     * Creates missing certificates, renews those that are due or were signed by a CA that no longer issues, and
     * installs them for the next handshake. Called at start-up, by the hourly thread, and at each CA rotation step.
     */
    public synchronized void renew() {
        Instant now = clock.instant();
        AuthoritySet current = authorities.get();
        tls.trust(current.trusted());
        if (isDue(tls.certificate(), now) || !current.issuer().signed(tls.certificate())) {
            tls.renew(current.issuer());
            log.info(
                    "renewed the API and gRPC certificate until={}",
                    tls.certificate().getNotAfter());
        }
        if (member != null) {
            member.raft().install(identity(member, current, now));
        }
    }

    private static ServerIdentity identity(Member of, AuthoritySet current, Instant now) {
        Optional<ServerIdentity> kept = ServerIdentity.load(of.dataDir())
                .filter(identity -> !isDue(identity.certificate(), now))
                .filter(identity -> current.issuer().signed(identity.certificate()));
        if (kept.isPresent() && kept.get().authorities().equals(current.trusted())) {
            return kept.get();
        }
        ServerIdentity next = kept.orElseGet(
                        () -> current.issuer().newServer(of.serverId(), of.clusterId(), of.hosts()))
                .trusting(current.trusted());
        next.save(of.dataDir());
        log.info(
                "renewed this server's identity server={} until={} authorities={}",
                of.serverId(),
                next.certificate().getNotAfter(),
                current.trusted().size());
        return next;
    }

    /** Starts the hourly check. Call it once, after the first {@link #renew}. */
    public void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!closing.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    renew();
                } catch (RuntimeException e) {
                    log.error("cannot renew this server's certificates, trying again in an hour", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closing.countDown();
    }
}
