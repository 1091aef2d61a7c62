package dev.vt.control.crypto.ca;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.resource.LogWatch;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventReader;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds this server's active CAs in memory. After {@link #follow}, a {@link LogWatch} reloads them whenever the log
 * reports a rotation step. Thread-safe.
 */
public final class CurrentAuthorities implements Supplier<AuthoritySet>, AutoCloseable {
    private final StateReader state;
    private final EventReader events;
    private final KeyWrapper keys;
    private final Supplier<Duration> life;
    private final Clock clock;
    private volatile @Nullable AuthoritySet current;
    private volatile List<String> activeFingerprints = List.of();
    private @Nullable LogWatch watch;

    /** @param life the lifetime of issued certificates, read for each certificate */
    public CurrentAuthorities(
            StateReader state, EventReader events, KeyWrapper keys, Supplier<Duration> life, Clock clock) {
        this.state = state;
        this.events = events;
        this.keys = keys;
        this.life = life;
        this.clock = clock;
    }

    /**
     * Loads the CAs, or creates the first one. Call it once this server is the leader or another server has created the
     * CA.
     */
    public void open(SystemMutations mutations) {
        current = Authorities.openOrCreate(state, mutations, keys, life, clock);
    }

    /** @throws IllegalStateException before {@link #open} */
    @Override
    public AuthoritySet get() {
        AuthoritySet now = current;
        if (now == null) {
            throw new IllegalStateException("the CA is not loaded yet");
        }
        return now;
    }

    /**
     * Starts following CA changes.
     *
     * @param apply installs the current CAs in this server; called now, and after each change by the watch thread until
     *     it succeeds
     */
    public void follow(Runnable apply) {
        LogWatch made = new LogWatch("authorities", events, EventFilter.type(Authorities.CHANGED), () -> {
            AuthoritySet now = Authorities.open(state, keys, life, clock);
            current = now;
            apply.run();
            activeFingerprints = now.fingerprints();
        });
        watch = made;
        made.start();
    }

    /**
     * Returns the fingerprints of the CAs that this server has fully installed, the issuer's first; empty until it has.
     */
    public List<String> activeFingerprints() {
        return activeFingerprints;
    }

    @Override
    public void close() {
        LogWatch made = watch;
        if (made != null) {
            made.close();
        }
    }
}
