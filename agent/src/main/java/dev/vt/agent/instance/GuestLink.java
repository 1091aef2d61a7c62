package dev.vt.agent.instance;

import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channel to the guest of one instance. One that is lost is opened again, by a job that holds nothing up, after delays that double. Used by
 * the instance's thread; any thread may ask for {@link #channel}.
 */
final class GuestLink {
    private static final Logger log = LoggerFactory.getLogger(GuestLink.class);
    private static final Duration FIRST_DELAY = Duration.ofMillis(200);
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);
    private static final State DOWN = new State.Down(Instant.MAX);

    private sealed interface State {
        /** @param reopenAt {@link Instant#MAX}: not before somebody says so */
        record Down(Instant reopenAt) implements State {}

        record Reopening(BootJob job) implements State {}

        /** @param opener names the channel when it is lost */
        record Up(GuestChannel channel, BootJob opener) implements State {}
    }

    private final String instanceId;
    private final Supplier<BootJob> reopenings;
    private volatile State state = DOWN;
    private Duration delay = FIRST_DELAY;
    private boolean stopSent;

    /** @param reopenings makes a job, not yet started, that opens the channel of the guest that runs now */
    GuestLink(String instanceId, Supplier<BootJob> reopenings) {
        this.instanceId = instanceId;
        this.reopenings = reopenings;
    }

    /** The channel, if it works now. */
    Optional<GuestChannel> channel() {
        return state instanceof State.Up(GuestChannel channel, BootJob _) && channel.isOpen()
                ? Optional.of(channel)
                : Optional.empty();
    }

    /** Whether there is a channel; it may be lost without anybody having said so yet. */
    boolean isUp() {
        return state instanceof State.Up;
    }

    /** The guest answers from now on: if there is no channel, one is opened at once. */
    void reopenNow(Instant now) {
        if (state instanceof State.Down) {
            state = new State.Down(now);
        }
    }

    /** After the delay of the last try. */
    void reopenLater(Instant now) {
        state = new State.Down(now.plus(delay));
    }

    /** When {@link #reopenIfDue} has something to do. */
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
    }

    /** False if it was not this channel, but one before it. */
    boolean lost(BootJob opener) {
        if (state instanceof State.Up(GuestChannel _, BootJob current) && current == opener) {
            state = DOWN;
            return true;
        }
        return false;
    }

    /** Asks the guest to stop, once on each channel: what was said on one that is lost may not have arrived. */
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

    /** Closes the channel, and opens no other by itself; one that is being opened still comes. */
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

    /** As {@link #close}; also ends what is opening a channel, so that it takes nothing again of what its instance gives back. */
    void end() {
        if (state instanceof State.Reopening(BootJob job)) {
            state = DOWN;
            job.cancel();
            job.awaitEnd();
        }
        close();
    }
}
