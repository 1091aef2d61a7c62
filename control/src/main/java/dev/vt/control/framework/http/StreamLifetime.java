package dev.vt.control.framework.http;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the server must end a stream, and why. Used by the stream's thread; its {@link AccessWatch} has its own.
 */
public final class StreamLifetime implements AutoCloseable {
    /** How long a client that has lost access may take to read the {@code end} message. */
    private static final Duration END_GRACE_PERIOD = Duration.ofMillis(500);

    private record Loss(String reason, long atNanos) {}

    private final Clock clock;
    private final Instant deadline;
    private final Supplier<@Nullable String> stopReason;
    private @Nullable AccessWatch watch;
    private volatile @Nullable Loss loss;
    private @Nullable String endReason;

    /** @param stopReason returns the reason for ending all streams, or null if there is none */
    StreamLifetime(Clock clock, Duration life, Supplier<@Nullable String> stopReason) {
        this.clock = clock;
        this.deadline = clock.instant().plus(life);
        this.stopReason = stopReason;
    }

    /** Ends the stream once {@code authorize} refuses its caller. */
    void watch(ClusterRole role, Runnable authorize) {
        watch = AccessWatch.start(role, authorize, code -> loss = new Loss(code.code(), System.nanoTime()));
    }

    /** The server's time. */
    public Instant now() {
        return clock.instant();
    }

    /** See {@link StreamSink#ended}. */
    public boolean ended() {
        if (endReason == null) {
            endReason = findEnd();
        }
        return endReason != null;
    }

    /** Returns the reason, if {@link #ended} returned true or access was lost. */
    public Optional<String> endReason() {
        Loss lost = loss;
        return Optional.ofNullable(endReason == null && lost != null ? lost.reason() : endReason);
    }

    /** Whether the caller has lost access, so that nothing but {@code end} may be sent. Any thread may ask. */
    public boolean accessLost() {
        return loss != null;
    }

    /** Whether to drop the connection of a client that has lost access and does not read. Any thread may ask. */
    public boolean overdue() {
        Loss lost = loss;
        return lost != null && System.nanoTime() - lost.atNanos() > END_GRACE_PERIOD.toNanos();
    }

    private @Nullable String findEnd() {
        String reason = stopReason.get();
        if (reason != null) {
            return reason;
        }
        Loss lost = loss;
        if (lost != null) {
            return lost.reason();
        }
        return clock.instant().isBefore(deadline) ? null : "max_duration";
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
    }
}
