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
 * The authorities by which this server goes, in memory. After {@link #follow} a {@link LogWatch} renews them when the log says that
 * they changed (SC-7). Thread-safe.
 */
public final class CurrentAuthorities implements Supplier<AuthoritySet>, AutoCloseable {
    private final StateReader state;
    private final EventReader events;
    private final KeyWrapper keys;
    private final Supplier<Duration> life;
    private final Clock clock;
    private volatile @Nullable AuthoritySet current;
    private volatile List<String> inForce = List.of();
    private @Nullable LogWatch watch;

    /** @param life of what is signed, asked each time */
    public CurrentAuthorities(
            StateReader state, EventReader events, KeyWrapper keys, Supplier<Duration> life, Clock clock) {
        this.state = state;
        this.events = events;
        this.keys = keys;
        this.life = life;
        this.clock = clock;
    }

    /** Reads them, or makes the first; once this server leads, or another has made it. */
    public void open(SystemMutations mutations) {
        current = Authorities.openOrCreate(state, mutations, keys, life, clock);
    }

    /** @throws IllegalStateException before {@link #open} */
    @Override
    public AuthoritySet get() {
        AuthoritySet now = current;
        if (now == null) {
            throw new IllegalStateException("the authority is not open yet");
        }
        return now;
    }

    /** @param apply has this server go by them; called now, and then after each change by the watch's thread until it passes */
    public void follow(Runnable apply) {
        LogWatch made = new LogWatch("authorities", events, EventFilter.type(Authorities.CHANGED), () -> {
            AuthoritySet now = Authorities.open(state, keys, life, clock);
            current = now;
            apply.run();
            inForce = now.fingerprints();
        });
        watch = made;
        made.start();
    }

    /** Fingerprints of those that this server goes by in every way, the one that issues first; empty before it does. */
    public List<String> inForce() {
        return inForce;
    }

    @Override
    public void close() {
        LogWatch made = watch;
        if (made != null) {
            made.close();
        }
    }
}
