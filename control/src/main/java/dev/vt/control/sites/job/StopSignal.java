package dev.vt.control.sites.job;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.sites.remote.Failure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells an attempt when and why to stop: on request, at its time limit, or after too long without progress. Thread-safe. */
final class StopSignal {
    private final Clock clock;
    private final Instant start;
    private final @Nullable StopSignal parent;
    private Duration timeout;
    private Duration silence;
    private Instant progress;
    private @Nullable Failure reason;
    private boolean abandoned;

    StopSignal(Clock clock, Duration timeout, Duration silence) {
        this(clock, timeout, silence, null);
    }

    private StopSignal(Clock clock, Duration timeout, Duration silence, @Nullable StopSignal parent) {
        this.parent = parent;
        this.clock = clock;
        this.start = clock.instant();
        this.progress = start;
        this.timeout = timeout;
        this.silence = silence;
    }

    /** Returns a signal whose time limits start now, and that ignores a cancellation. It is abandoned with this one. */
    synchronized StopSignal uncancellable() {
        return new StopSignal(clock, timeout, silence, this);
    }

    synchronized void progress() {
        progress = clock.instant();
    }

    synchronized void extend(Duration more) {
        timeout = timeout.plus(more);
        silence = silence.plus(more);
    }

    synchronized void cancel() {
        reason = requireNonNullElse(reason, JobDecider.CANCELLED);
    }

    /** Stops the programs on this server, but lets the step on the host continue, because another attempt will follow. */
    synchronized void abandon() {
        abandoned = true;
    }

    synchronized boolean abandoned() {
        return abandoned || (parent != null && parent.abandoned());
    }

    synchronized boolean stopped() {
        return abandoned() || reason().isPresent();
    }

    /** Returns why the job must stop, also on the host. */
    synchronized Optional<Failure> reason() {
        Instant now = clock.instant();
        if (reason == null && now.isAfter(start.plus(timeout))) {
            reason = Failure.of(
                    "timeout",
                    "the job exceeded its time limit of " + timeout.toMinutes() + " minutes",
                    "raise sites.job_timeout_minutes in the cluster configuration");
        } else if (reason == null && now.isAfter(progress.plus(silence))) {
            reason = Failure.of(
                    "timeout",
                    "the job reported no progress for " + silence.toMinutes() + " minutes",
                    "raise sites.job_silence_minutes in the cluster configuration");
        }
        return Optional.ofNullable(reason);
    }
}
