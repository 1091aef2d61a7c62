package dev.vt.control.cluster.time;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time in new ids. Many queries take the highest id for the newest record, so this time does not go back with the
 * log's. Thread-safe.
 */
public final class IdClock implements InstantSource {
    private final Clock clock;
    private final AtomicLong rewoundMillis = new AtomicLong();

    public IdClock(Clock clock) {
        this.clock = clock;
    }

    void follow(ClockState state) {
        rewoundMillis.accumulateAndGet(state.rewound().toMillis(), Math::max);
    }

    @Override
    public Instant instant() {
        return clock.instant().plusMillis(rewoundMillis.get());
    }
}
