package dev.vt.identity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.vt.api.proto.RenewRequest;
import dev.vt.api.proto.RenewResponse;
import dev.vt.identity.MemberFiles.KeyAndCertificate;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews a machine's certificate, with a new key, after two thirds of its lifetime or when the cluster's issuing CA
 * changes. One virtual thread checks every minute and whenever the CAs change; a failed renewal is retried at the
 * next check.
 */
public final class CertificateRenewal implements MemberCredentials, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CertificateRenewal.class);
    /** How long after its expiry a certificate is renewed without an operator's approval. */
    private static final Duration GRACE = Duration.ofDays(7);

    private static final Duration MAX_PERIOD = Duration.ofMinutes(1);
    private static final Duration MIN_PERIOD = Duration.ofMillis(100);
    /** The check interval when the certificate has expired, or the CA that signed it is about to be removed. */
    private static final Duration URGENT_PERIOD = Duration.ofSeconds(10);

    private static final int MAX_AUTHORITIES = 4;
    private static final Duration MAX_CLOSE = Duration.ofSeconds(5);
    /**
     * The prefix that the old key signs together with the request, so that the signature is valid for no other purpose.
     */
    private static final byte[] PROOF = "vt-renew-v1\0".getBytes(StandardCharsets.US_ASCII);

    /**
     * Sends a renewal request to each server in turn. It uses no client certificate, because the old one may have
     * expired.
     */
    @FunctionalInterface
    public interface Servers {
        /** @throws RenewalException if no server renewed the certificate; the message is shown to the operator */
        RenewResponse renew(RenewRequest request) throws RenewalException, InterruptedException;
    }

    private final MemberFiles files;
    private final CurrentIdentity identity;
    private final TrustedAuthorities authorities;
    private final Servers servers;
    private final Clock clock;
    private final String enrollCommand;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread = Thread.ofVirtual().name("certificate-renewal").unstarted(this::run);
    private volatile Map<String, String> conditions = Map.of();
    private volatile boolean closed;

    /**
     * @param enrollCommand the command that an operator runs to give the machine a new identity, such as {@code vt agent
     *     enroll --data-dir D …}
     */
    public CertificateRenewal(
            MemberFiles files,
            CurrentIdentity identity,
            TrustedAuthorities authorities,
            Servers servers,
            Clock clock,
            String enrollCommand) {
        this.files = files;
        this.identity = identity;
        this.authorities = authorities;
        this.servers = servers;
        this.clock = clock;
        this.enrollCommand = enrollCommand;
    }

    public void start() {
        thread.start();
    }

    /**
     * Returns the active conditions, {@code certificate_renewal_failed} or {@code certificate_expired}, with their
     * reasons.
     */
    @Override
    public Map<String, String> conditions() {
        return conditions;
    }

    @Override
    public ObjectNode observed() {
        ObjectNode out = Json.object();
        authorities.fingerprints().forEach(out.putArray("authorities")::add);
        return out.put("issuer", authorities.issuer(identity.certificate()));
    }

    @Override
    public void trust(List<ByteString> certificates) {
        try {
            List<X509Certificate> parsed = new ArrayList<>();
            for (ByteString each : certificates) {
                parsed.add(MemberFiles.parse(each.toByteArray()));
            }
            if (parsed.isEmpty() || parsed.size() > MAX_AUTHORITIES) {
                log.warn("ignoring a CA update with an invalid number of certificates count={}", parsed.size());
            } else if (authorities.replace(parsed)) {
                log.info("cluster CAs changed trusted={}", parsed.size());
                wakeUps.release();
            }
        } catch (GeneralSecurityException | IdentityException e) {
            log.error("cannot apply the new cluster CAs, retrying at the next update from a server", e);
        }
    }

    /**
     * Returns whether an enrolled machine's certificate expired too long ago to be renewed without approval. The
     * machine may then also enroll with a new identity.
     *
     * @throws IdentityException if there is no certificate
     */
    public static boolean isLongExpired(MemberFiles files, Instant now) {
        return isLongExpired(files.readCertificate(), now);
    }

    private static boolean isLongExpired(X509Certificate certificate, Instant now) {
        return now.isAfter(certificate.getNotAfter().toInstant().plus(GRACE));
    }

    private static Duration life(X509Certificate certificate) {
        return Duration.between(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    private static boolean isDue(X509Certificate certificate, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        // A certificate that is not valid yet was issued by a clock that was ahead.
        return now.isBefore(from)
                || !now.isBefore(from.plus(life(certificate).multipliedBy(2).dividedBy(3)));
    }

    private void run() {
        try {
            while (!closed) {
                check();
                if (wakeUps.tryAcquire(period().toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns the check interval: a sixtieth of the lifetime, at most a minute, which allows many retries before expiry.
     */
    private Duration period() {
        X509Certificate held = identity.certificate();
        boolean expired = clock.instant().isAfter(held.getNotAfter().toInstant());
        Duration max = expired || !authorities.isIssuerOf(held) ? URGENT_PERIOD : MAX_PERIOD;
        Duration part = life(held).dividedBy(60);
        if (part.compareTo(max) > 0) {
            return max;
        }
        return part.compareTo(MIN_PERIOD) < 0 ? MIN_PERIOD : part;
    }

    private void check() throws InterruptedException {
        X509Certificate held = identity.certificate();
        Instant now = clock.instant();
        if (!isDue(held, now) && authorities.isIssuerOf(held)) {
            conditions = Map.of();
            return;
        }
        try {
            renew();
            conditions = Map.of();
        } catch (RenewalException | IdentityException e) {
            String reason = String.valueOf(e.getMessage());
            Map<String, String> failed = isLongExpired(held, now)
                    ? Map.of("certificate_expired", reason + "; or, to join as a new machine: " + enrollCommand)
                    : Map.of("certificate_renewal_failed", reason);
            if (!failed.equals(conditions)) {
                log.warn("cannot renew the certificate, will retry expiry={} {}", held.getNotAfter(), failed, e);
            }
            conditions = failed;
        }
    }

    private void renew() throws RenewalException, InterruptedException {
        KeyPair next = files.nextKeyPair();
        RenewResponse answer = servers.renew(request(identity.held(), next));
        X509Certificate renewed;
        try {
            renewed = MemberFiles.parse(answer.getCertificateDer().toByteArray());
        } catch (GeneralSecurityException e) {
            throw new RenewalException("the server returned an invalid certificate", e);
        }
        identity.replace(files.install(renewed, next));
        log.info("the certificate was renewed until={}", renewed.getNotAfter());
    }

    private static RenewRequest request(KeyAndCertificate old, KeyPair next) {
        try {
            byte[] request = new JcaPKCS10CertificationRequestBuilder(new X500Principal("CN=member"), next.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(next.getPrivate()))
                    .getEncoded();
            Signature proof = Signature.getInstance("SHA256withECDSA");
            proof.initSign(old.key());
            proof.update(PROOF);
            proof.update(request);
            return RenewRequest.newBuilder()
                    .setCertificateDer(ByteString.copyFrom(old.certificate().getEncoded()))
                    .setCsrDer(ByteString.copyFrom(request))
                    .setProof(ByteString.copyFrom(proof.sign()))
                    .build();
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IdentityException("cannot create a certificate request", e);
        }
    }

    /**
     * Stops the renewal thread. No file is written after this returns, unless a write hangs for longer than
     * {@link #MAX_CLOSE}.
     */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            if (thread.getState() != Thread.State.NEW && !thread.join(MAX_CLOSE)) {
                log.warn("certificate renewal did not stop within {}", MAX_CLOSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
