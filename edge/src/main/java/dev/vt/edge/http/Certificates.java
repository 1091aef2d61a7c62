package dev.vt.edge.http;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.kernel.Hostname;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS contexts and ACME challenge responses by hostname. Immutable. Hostnames with the same certificate share a
 * context.
 */
final class Certificates {
    static final Certificates NONE = new Certificates(Map.of(), Map.of(), List.of());

    private static final Logger log = LoggerFactory.getLogger(Certificates.class);

    private final Map<String, Loaded> byHostname;
    private final Map<ChallengeKey, String> challenges;
    private final Set<String> challenged;
    private final List<String> unusable;

    private record Loaded(Pem pem, SslContext context) {}

    private record Pem(String chain, String key) {
        @Override
        public String toString() {
            return "Pem[redacted]";
        }
    }

    private record ChallengeKey(String hostname, String token) {}

    private Certificates(Map<String, Loaded> byHostname, Map<ChallengeKey, String> challenges, List<String> unusable) {
        this.byHostname = byHostname;
        this.challenges = challenges;
        this.challenged =
                challenges.keySet().stream().map(ChallengeKey::hostname).collect(Collectors.toSet());
        this.unusable = unusable;
    }

    /** Unchanged certificates keep their contexts. A hostname whose new certificate does not load keeps its old one. */
    Certificates replacedBy(EdgeCertificates document) {
        Map<Pem, Loaded> known = new HashMap<>();
        byHostname.values().forEach(loaded -> known.put(loaded.pem(), loaded));
        Map<String, Loaded> next = new HashMap<>();
        List<String> failed = new ArrayList<>();
        for (EdgeCertificates.Certificate certificate : document.certificates()) {
            Pem pem = new Pem(certificate.chainPem(), certificate.keyPem());
            Loaded loaded = known.computeIfAbsent(pem, absent -> load(certificate.hostname(), pem));
            if (loaded == null) {
                failed.add(certificate.hostname());
                loaded = byHostname.get(certificate.hostname());
            }
            if (loaded != null) {
                next.put(certificate.hostname(), loaded);
            }
        }
        Map<ChallengeKey, String> answers = new HashMap<>();
        document.challenges()
                .forEach(each -> answers.put(new ChallengeKey(each.hostname(), each.token()), each.keyAuthorization()));
        if (answers.keySet().stream().anyMatch(key -> !next.containsKey(key.hostname()))) {
            // Created here, so that no loop waits for it.
            PlaceholderCertificate.context();
        }
        return new Certificates(next, answers, List.copyOf(failed));
    }

    private static @Nullable Loaded load(String hostname, Pem pem) {
        try {
            return new Loaded(pem, TlsContexts.create(pem.chain(), pem.key()));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            log.error("certificate cannot be loaded hostname={} reason={}", hostname, e.toString());
            return null;
        }
    }

    /** Frees the native memory of contexts that the next set does not have. */
    void releaseUnusedBy(Certificates next) {
        Set<Loaded> unused = new HashSet<>(byHostname.values());
        next.byHostname.values().forEach(unused::remove);
        unused.forEach(loaded -> ReferenceCountUtil.release(loaded.context()));
    }

    @Nullable
    SslContext context(String hostname) {
        Loaded loaded = byHostname.get(hostname);
        if (loaded == null) {
            loaded = byHostname.get(Hostname.wildcardOf(hostname));
        }
        return loaded == null ? null : loaded.context();
    }

    boolean shareCertificate(String hostname, String other) {
        SslContext context = context(hostname);
        return context != null && context.equals(context(other));
    }

    boolean hasChallenge(String hostname) {
        return challenged.contains(hostname);
    }

    @Nullable
    String keyAuthorization(String hostname, String token) {
        return challenges.get(new ChallengeKey(hostname, token));
    }

    /** Hostnames whose newest certificate could not be loaded. */
    List<String> unusable() {
        return unusable;
    }
}
