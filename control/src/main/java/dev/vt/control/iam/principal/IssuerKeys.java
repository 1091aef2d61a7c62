package dev.vt.control.iam.principal;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jose.util.ResourceRetriever;
import dev.vt.images.client.RegistryTrust;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches and caches the signing keys of one issuer. Thread-safe; requests wait for the one that is fetching. */
final class IssuerKeys {
    private static final Logger log = LoggerFactory.getLogger(IssuerKeys.class);
    private static final Duration REFRESH_AFTER = Duration.ofMinutes(10);

    /** Bounds the requests that tokens with unknown key ids can cause. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(10);

    /** How long keys remain usable while the issuer is unreachable. */
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private static final int TIMEOUT_MILLIS = 5000;
    private static final int MAX_BYTES = 256 << 10;

    private final String issuer;
    private JWKSet keys = new JWKSet();
    private Instant fetchedAt = Instant.EPOCH;
    private Instant attemptedAt = Instant.EPOCH;
    private String failure = "";

    IssuerKeys(String issuer) {
        this.issuer = issuer;
    }

    /** @throws ProblemException {@code unavailable} if the keys cannot be fetched */
    synchronized JWKSet get(@Nullable String keyId, String trustedCa, Instant now) {
        boolean wanted = keys.getKeyByKeyId(keyId) == null || isOlder(fetchedAt, REFRESH_AFTER, now);
        if (wanted && isOlder(attemptedAt, MIN_INTERVAL, now)) {
            attemptedAt = now;
            try {
                keys = fetch(trustedCa);
                fetchedAt = now;
            } catch (IOException | ParseException | IllegalArgumentException e) {
                failure = e.getClass().getSimpleName() + ": " + e.getMessage();
                log.warn("cannot fetch the keys of a CI issuer issuer={} cause={}", issuer, failure);
            }
        }
        if (isOlder(fetchedAt, MAX_AGE, now)) {
            throw new ProblemException(
                    Problem.of(ErrorCode.UNAVAILABLE, "cannot fetch the signing keys of " + issuer + ": " + failure)
                            .withHint(
                                    "check that the servers can reach it; for a private CA, set the configuration key ci.trusted_ca"));
        }
        return keys;
    }

    /** Also true after the clock was set back. */
    private static boolean isOlder(Instant time, Duration age, Instant now) {
        return Duration.between(time, now).abs().compareTo(age) >= 0;
    }

    private JWKSet fetch(String trustedCa) throws IOException, ParseException {
        ResourceRetriever https = new DefaultResourceRetriever(
                TIMEOUT_MILLIS,
                TIMEOUT_MILLIS,
                MAX_BYTES,
                true,
                RegistryTrust.systemAnd(trustedCa).context().getSocketFactory());
        Map<String, Object> metadata = JSONObjectUtils.parse(https.retrieveResource(
                        URI.create(issuer + "/.well-known/openid-configuration").toURL())
                .getContent());
        URI location = metadata != null && issuer.equals(metadata.get("issuer"))
                ? JSONObjectUtils.getURI(metadata, "jwks_uri")
                : null;
        if (location == null || !"https".equals(location.getScheme())) {
            throw new IOException("its discovery document must name the same issuer, and a jwks_uri with HTTPS");
        }
        return JWKSet.parse(https.retrieveResource(location.toURL()).getContent());
    }
}
