package dev.vt.agent.instance;

import dev.vt.agent.boot.BootJob;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the channel to an instance's guest, and reopens it in the background with exponential backoff when it is lost.
 * Used by the instance's thread; any thread may call {@link #channel} and {@link #syncClock}.
 */
final class GuestConnection {
    private static final Logger log = LoggerFactory.getLogger(GuestConnection.class);
    private static final Duration FIRST_DELAY = Duration.ofMillis(200);
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);
    private static final State DOWN = new State.Down(Instant.MAX);

    private sealed interface State {
        /**
         * No channel is open.
         *
         * @param reopenAt when to reopen it; {@link Instant#MAX} if not scheduled
         */
        record Down(Instant reopenAt) implements State {}

        record Reopening(BootJob job) implements State {}

        /**
         * The channel is open.
         *
         * @param opener the job that opened it, which identifies it in loss notifications
         */
        record Up(GuestChannel channel, BootJob opener) implements State {}
    }

    private final String instanceId;
    private final Supplier<BootJob> reopenings;
    private volatile State state = DOWN;
    private Duration delay = FIRST_DELAY;
    private boolean stopSent;

    /** @param reopenings creates an unstarted job that opens the channel of the running guest */
    GuestConnection(String instanceId, Supplier<BootJob> reopenings) {
        this.instanceId = instanceId;
        this.reopenings = reopenings;
    }

    /** Returns the channel if it is open. */
    Optional<GuestChannel> channel() {
        return state instanceof State.Up(GuestChannel channel, BootJob _) && channel.isOpen()
                ? Optional.of(channel)
                : Optional.empty();
    }

    /** Returns whether there is a channel. It may have been lost without a notification yet. */
    boolean isUp() {
        return state instanceof State.Up;
    }

    /** Schedules an immediate reopen if there is no channel. */
    void reopenNow(Instant now) {
        if (state instanceof State.Down) {
            state = new State.Down(now);
        }
    }

    /** Schedules a reopen after the current backoff. */
    void reopenLater(Instant now) {
        state = new State.Down(now.plus(delay));
    }

    /** Returns when {@link #reopenIfDue} next has work. */
    Instant nextReopen() {
        return state instanceof State.Down(Instant at) ? at : Instant.MAX;
    }

    void reopenIfDue(Instant now) {
        if (!now.isBefore(nextReopen())) {
            BootJob job = reopenings.get();
            state = new State.Reopening(job);
            job.start();
        }
    }

    boolean isReopenedBy(BootJob job) {
        return state instanceof State.Reopening(BootJob current) && current == job;
    }

    void reopenFailed(Instant now) {
        Duration doubled = delay.multipliedBy(2);
        delay = doubled.compareTo(MAX_DELAY) < 0 ? doubled : MAX_DELAY;
        reopenLater(now);
    }

    void opened(BootJob opener, GuestChannel channel) {
        state = new State.Up(channel, opener);
        delay = FIRST_DELAY;
        stopSent = false;
        channel.syncClock();
    }

    /** Corrects the guest's clock after its VM has resumed. Without a channel, that happens when the next one opens. */
    void syncClock() {
        if (state instanceof State.Up(GuestChannel channel, BootJob _)) {
            channel.syncClock();
        }
    }

    /** Handles a lost channel. Returns false if it was an earlier channel. */
    boolean lost(BootJob opener) {
        if (state instanceof State.Up(GuestChannel _, BootJob current) && current == opener) {
            state = DOWN;
            return true;
        }
        return false;
    }

    /** Asks the guest to stop, once per channel, because a request on a lost channel may not have arrived. */
    void stop(Duration grace) {
        if (!stopSent && state instanceof State.Up(GuestChannel channel, BootJob _)) {
            stopSent = true;
            try {
                channel.stop(grace);
            } catch (ChannelException e) {
                log.warn("stop could not be sent instance={}", instanceId, e);
            }
        }
    }

    /** Closes the channel without scheduling a reopen. A reopen in progress still completes. */
    void close() {
        switch (state) {
            case State.Down _ -> state = DOWN;
            case State.Reopening _ -> {}
            case State.Up(GuestChannel channel, BootJob _) -> {
                state = DOWN;
                channel.close();
            }
        }
    }

    /**
     * Like {@link #close}, but also cancels a reopen in progress, so that it cannot reacquire resources that the
     * instance is releasing.
     */
    void end() {
        if (state instanceof State.Reopening(BootJob job)) {
            state = DOWN;
            job.cancel();
            job.awaitEnd();
        }
        close();
    }
}
