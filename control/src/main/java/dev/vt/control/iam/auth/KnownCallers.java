package dev.vt.control.iam.auth;

import dev.vt.control.framework.http.Authenticator;
import dev.vt.control.framework.http.Caller;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Remembers callers by the hash of their credential, so that a read does not look the same one up again and again. What is
 * remembered is worth nothing once {@link CredentialChanges} counted a change, once it is older than two seconds, or once the
 * credential ends; refusals are never remembered. Thread-safe. docs/adr/0053.
 *
 * <p>The two seconds are for a server on whose database another one writes (direct mode on a shared PostgreSQL): it hears of no
 * change, and a revoked token must be dead everywhere within five (S17).
 */
public final class KnownCallers implements Authenticator {
    private static final Duration LONGEST = Duration.ofSeconds(2);
    private static final int MOST = 10_000;

    /**
     * @param revision before it was looked up
     * @param at {@link System#nanoTime}
     */
    private record Known(Caller caller, long revision, long at) {}

    private final Authenticator records;
    private final LongSupplier revision;
    private final Clock clock;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** @param records what is asked about who is not known */
    public KnownCallers(Authenticator records, CredentialChanges changes, Clock clock) {
        this.records = records;
        this.revision = changes::revision;
        this.clock = clock;
    }

    @Override
    public Caller authenticate(String token) {
        return caller("t ", token, records::authenticate);
    }

    @Override
    public Caller session(String cookie) {
        return caller("s ", cookie, records::session);
    }

    private Caller caller(String kind, String secret, Function<String, Caller> lookUp) {
        // Before the rows are read: a change in between makes what they said worthless.
        long now = revision.getAsLong();
        String key = kind + TokenSecrets.hash(secret);
        Known found = known.get(key);
        if (found != null && found.revision() == now && isFresh(found)) {
            return found.caller();
        }
        Caller caller = lookUp.apply(secret);
        if (known.size() >= MOST) {
            known.clear();
        }
        known.put(key, new Known(caller, now, System.nanoTime()));
        return caller;
    }

    private boolean isFresh(Known found) {
        Instant now = clock.instant();
        Caller.SignIn session = found.caller().session();
        return System.nanoTime() - found.at() < LONGEST.toNanos()
                && now.isBefore(found.caller().expiresAt())
                && (session == null || now.isBefore(session.idleUntil()));
    }
}
