package dev.vt.control.network.certificate;

import com.google.common.net.InternetDomainName;
import dev.vt.control.cluster.config.section.AcmeSection;
import dev.vt.kernel.Hostname;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much of the CA's weekly limits the cluster has used. Pure.
 *
 * <p>As at Let's Encrypt, each limit is a token bucket that refills evenly over a week, and a renewal does not count
 * against its domain. A bucket is stored as the time at which it is full again, so a past entry means nothing.
 *
 * @param times by key: when a bucket is full, or when the CA's {@code Retry-After} for a hostname ends
 */
record AcmeLimits(AcmeSection config, Map<String, Instant> times) {
    static final int PER_NAME = 5;
    static final int PER_DOMAIN = 50;

    private static final Duration WEEK = Duration.ofDays(7);

    /** @param cause for the user */
    record Wait(Instant until, String cause) {
        String detail() {
            return cause + "; the next order is possible at " + until;
        }
    }

    private record Bucket(String key, int size, String scope) {
        Duration refill() {
            return Duration.ofSeconds(Math.ceilDiv(WEEK.toSeconds(), size));
        }
    }

    AcmeLimits {
        times = Map.copyOf(times);
    }

    /** The limit that ends last; its end may have passed. */
    Optional<Wait> waitFor(String hostname, boolean renewal) {
        Stream<Wait> refused = Stream.ofNullable(times.get(refusalKey(hostname)))
                .map(until -> new Wait(until, "the CA's rate limit is reached"));
        Stream<Wait> empty = buckets(hostname, renewal).stream()
                .filter(bucket -> times.containsKey(bucket.key()))
                .map(bucket -> new Wait(
                        fullAt(bucket).minus(bucket.refill().multipliedBy(bucket.size() - 1)),
                        "the CA issues at most " + bucket.size() + " certificates a week for " + bucket.scope()));
        return Stream.concat(refused, empty).max(Comparator.comparing(Wait::until));
    }

    /** Counts one certificate. */
    AcmeLimits charged(String hostname, boolean renewal, Instant now) {
        Map<String, Instant> next = new HashMap<>(times);
        for (Bucket bucket : buckets(hostname, renewal)) {
            Instant from = fullAt(bucket).isAfter(now) ? fullAt(bucket) : now.truncatedTo(ChronoUnit.SECONDS);
            next.put(bucket.key(), from.plus(bucket.refill()));
        }
        return new AcmeLimits(config, next);
    }

    /** Reverts {@link #charged}. */
    AcmeLimits refunded(String hostname, boolean renewal) {
        Map<String, Instant> next = new HashMap<>(times);
        for (Bucket bucket : buckets(hostname, renewal)) {
            next.computeIfPresent(bucket.key(), (key, fullAt) -> fullAt.minus(bucket.refill()));
        }
        return new AcmeLimits(config, next);
    }

    /** The CA has refused an order for the hostname until this time. */
    AcmeLimits refused(String hostname, Instant until) {
        Map<String, Instant> next = new HashMap<>(times);
        next.put(refusalKey(hostname), until);
        return new AcmeLimits(config, next);
    }

    /** The keys of all entries that can apply to a hostname. */
    List<String> keys(String hostname) {
        return Stream.concat(
                        Stream.of(refusalKey(hostname)),
                        buckets(hostname, false).stream().map(Bucket::key))
                .toList();
    }

    private Instant fullAt(Bucket bucket) {
        return times.getOrDefault(bucket.key(), Instant.EPOCH);
    }

    private List<Bucket> buckets(String hostname, boolean renewal) {
        int configured = config.certificatesPerWeek();
        if (configured == 0 && !config.directory().equals(AcmeSection.DEFAULT_DIRECTORY)) {
            return List.of();
        }
        Bucket name = new Bucket(key("name", hostname), PER_NAME, hostname);
        if (renewal) {
            return List.of(name);
        }
        String domain = registeredDomain(Hostname.withoutWildcard(hostname));
        return List.of(
                name,
                new Bucket(
                        key("domain", domain), configured == 0 ? PER_DOMAIN : configured, "new names under " + domain));
    }

    private String refusalKey(String hostname) {
        return key("refused", hostname);
    }

    private String key(String kind, String name) {
        return Issuer.directoryId(config.directory()) + "/" + kind + "/" + name;
    }

    /** By the Public Suffix List; under a top-level domain that it lacks, the last two labels. */
    static String registeredDomain(String hostname) {
        if (InternetDomainName.isValid(hostname)) {
            InternetDomainName name = InternetDomainName.from(hostname);
            if (name.isUnderPublicSuffix()) {
                return name.topPrivateDomain().toString();
            }
        }
        return hostname.substring(hostname.lastIndexOf('.', hostname.lastIndexOf('.') - 1) + 1);
    }
}
