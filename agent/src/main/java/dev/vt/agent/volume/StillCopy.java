package dev.vt.agent.volume;

import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the bytes that a disk has at one moment, though a guest writes to it (storage.md §4). The guest is asked to hold its file system still,
 * for two seconds at most; one that does not only makes the copy {@code crash} consistent. Where bytes are not shared its VM is held still as
 * well. Thread-safe.
 */
public final class StillCopy {
    private static final Logger log = LoggerFactory.getLogger(StillCopy.class);
    private static final Duration QUIESCE = Duration.ofSeconds(2);
    /** Of the guest's own, after which it thaws though nobody says so. */
    private static final Duration THAW_AFTER = Duration.ofSeconds(5);
    /** That a frozen file system still was frozen, whichever clock is a little off. */
    private static final Duration CERTAINLY_FROZEN = Duration.ofSeconds(4);

    private static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    private final Pool pool;
    private final Guests guests;
    private final String deviceId;
    private final String fsUuid;

    /** @param fsUuid as the guest knows the disk's file system */
    public StillCopy(Pool pool, Guests guests, String deviceId, String fsUuid) {
        this.pool = pool;
        this.guests = guests;
        this.deviceId = deviceId;
        this.fsUuid = fsUuid;
    }

    /**
     * @param holder the instance or VM whose guest has the disk
     * @param copy gives the length
     * @param undo of the copy: the guest did not stand still
     */
    public JobEnd run(String holder, LongSupplier copy, Runnable undo) throws InterruptedException {
        Optional<GuestChannel> channel = guests.channel(holder);
        boolean frozen = channel.isPresent() && freeze(channel.get());
        long frozenAt = System.nanoTime();
        try {
            return pool.pausesWriters()
                    ? copyPaused(holder, copy, undo, frozen, frozenAt)
                    : end(copy.getAsLong(), frozen && isStill(frozenAt));
        } finally {
            if (frozen) {
                channel.ifPresent(this::thaw);
            }
        }
    }

    private JobEnd copyPaused(String holder, LongSupplier copy, Runnable undo, boolean frozen, long frozenAt)
            throws InterruptedException {
        Optional<Guests.Pause> pause = guests.pause(holder, MAX_PAUSE);
        // While the VM stands still its own timer does, too.
        boolean application = frozen && isStill(frozenAt);
        long bytes;
        boolean stood = false;
        try {
            bytes = copy.getAsLong();
        } finally {
            stood = pause.isPresent() ? pause.get().end() : pool.isFree(deviceId);
        }
        if (!stood) {
            undo.run();
            throw new PoolException(PoolException.Problem.DRIVER_ERROR, "the VM ran while its device was copied");
        }
        return end(bytes, application);
    }

    private static JobEnd end(long bytes, boolean application) {
        return JobEnd.snapshot(application ? "application" : "crash", bytes);
    }

    private static boolean isStill(long frozenAt) {
        return System.nanoTime() - frozenAt < CERTAINLY_FROZEN.toNanos();
    }

    private boolean freeze(GuestChannel channel) throws InterruptedException {
        try {
            return channel.freeze(fsUuid, THAW_AFTER, QUIESCE);
        } catch (ChannelException e) {
            log.info("guest did not freeze device={} detail={}", deviceId, e.detail());
            // It may yet: then it shall not stay so.
            thaw(channel);
            return false;
        }
    }

    private void thaw(GuestChannel channel) {
        try {
            channel.thaw(fsUuid);
        } catch (ChannelException e) {
            log.info("thaw not sent, the guest's timer does it device={} detail={}", deviceId, e.detail());
        }
    }
}
