package dev.vt.agent.diskjob;

import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a point-in-time copy of a disk that a guest is writing to. The guest gets two seconds to freeze its file
 * system; if it does not, the copy is only {@code crash} consistent. On pools without reflinks the VM is also paused.
 * Thread-safe.
 */
public final class ConsistentCopy {
    private static final Logger log = LoggerFactory.getLogger(ConsistentCopy.class);
    private static final Duration FREEZE_TIMEOUT = Duration.ofSeconds(2);
    /** The guest thaws automatically after this time. */
    private static final Duration THAW_AFTER = Duration.ofSeconds(5);
    /** How long the file system is certain to stay frozen, allowing for clock drift. */
    private static final Duration CERTAINLY_FROZEN = Duration.ofSeconds(4);

    /** The limit for a copy that has none of its own. */
    public static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    private final Pool pool;
    private final GuestAccess guests;
    private final String deviceId;
    private final String fsUuid;
    private final Duration maxPause;

    /**
     * @param fsUuid the UUID by which the guest identifies the file system
     * @param maxPause the VM resumes after this time even if the copy is stuck, and the copy then fails
     */
    public ConsistentCopy(Pool pool, GuestAccess guests, String deviceId, String fsUuid, Duration maxPause) {
        this.pool = pool;
        this.guests = guests;
        this.deviceId = deviceId;
        this.fsUuid = fsUuid;
        this.maxPause = maxPause;
    }

    /**
     * @param holder the instance or VM that uses the disk
     * @param copy performs the copy and returns its size
     * @param undo deletes the copy if the VM did not stay paused
     */
    public JobResult run(String holder, LongSupplier copy, Runnable undo) throws InterruptedException {
        Optional<GuestChannel> channel = guests.channel(holder);
        boolean frozen = channel.isPresent() && freeze(channel.get());
        long frozenAt = System.nanoTime();
        try {
            return pool.pausesWriters()
                    ? copyPaused(holder, copy, undo, frozen, frozenAt)
                    : end(copy.getAsLong(), frozen && isStillFrozen(frozenAt));
        } finally {
            if (frozen) {
                channel.ifPresent(this::thaw);
            }
        }
    }

    /**
     * Like {@link #run}, for a copy that includes data disks. The guest cannot freeze those, so the VM is always paused and the
     * copy is {@code crash} consistent.
     */
    public JobResult runWithDataDisks(String holder, LongSupplier copy, Runnable undo) throws InterruptedException {
        Optional<GuestChannel> frozen = guests.channel(holder);
        if (frozen.isPresent() && !freeze(frozen.get())) {
            frozen = Optional.empty();
        }
        try {
            return copyPaused(holder, copy, undo, false, 0);
        } finally {
            frozen.ifPresent(this::thaw);
        }
    }

    private JobResult copyPaused(String holder, LongSupplier copy, Runnable undo, boolean frozen, long frozenAt)
            throws InterruptedException {
        long pausedAt = System.nanoTime();
        Optional<GuestAccess.Pause> pause = guests.pause(holder, maxPause);
        // The guest's thaw timer does not run while the VM is paused.
        boolean application = frozen && isStillFrozen(frozenAt);
        long bytes;
        boolean stayedPaused = false;
        try {
            bytes = copy.getAsLong();
        } finally {
            stayedPaused = pause.isPresent() ? pause.get().end() : pool.isFree(deviceId);
            // The guest's clock was paused too, and would lag further with each copy.
            guests.channel(holder).ifPresent(channel -> send("clock", () -> channel.clock(Instant.now())));
        }
        if (!stayedPaused) {
            undo.run();
            throw new PoolException(PoolException.Problem.DRIVER_ERROR, "the VM ran while its device was copied");
        }
        JobResult result = end(bytes, application);
        return pause.isPresent()
                ? result.withPauseMs(
                        Duration.ofNanos(System.nanoTime() - pausedAt).toMillis())
                : result;
    }

    private static JobResult end(long bytes, boolean application) {
        return JobResult.snapshot(application ? "application" : "crash", bytes);
    }

    private static boolean isStillFrozen(long frozenAt) {
        return System.nanoTime() - frozenAt < CERTAINLY_FROZEN.toNanos();
    }

    private boolean freeze(GuestChannel channel) throws InterruptedException {
        try {
            return channel.freeze(fsUuid, THAW_AFTER, FREEZE_TIMEOUT);
        } catch (ChannelException e) {
            log.info("guest did not freeze device={} detail={}", deviceId, e.detail());
            // The freeze may still complete, so undo it.
            thaw(channel);
            return false;
        }
    }

    /** If the message is lost, the guest thaws on its timer. */
    private void thaw(GuestChannel channel) {
        send("thaw", () -> channel.thaw(fsUuid));
    }

    private void send(String name, Runnable message) {
        // The thread of a cancelled job is interrupted, which would fail the write.
        boolean interrupted = Thread.interrupted();
        try {
            message.run();
        } catch (ChannelException e) {
            log.info(
                    "could not send a message to the guest message={} device={} detail={}", name, deviceId, e.detail());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
