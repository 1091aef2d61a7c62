package dev.vt.agent.diskjob;

import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a point-in-time copy of a disk that a guest is writing to. The guest gets a limited time to freeze its file
 * system; if it does not, the copy is only {@code crash} consistent. On pools without reflinks the VM is also paused.
 * A VM that is starting or stopping cannot be paused, so the copy waits for it, and is repeated if the VM starts or stops
 * meanwhile. A container's volume is frozen by the host instead, for the whole copy (ADR 193). Thread-safe.
 */
public final class ConsistentCopy {
    private static final Logger log = LoggerFactory.getLogger(ConsistentCopy.class);

    /** The total wait for a VM that cannot be paused yet. Half of a snapshot job's timeout, which leaves time to copy. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_ATTEMPTS = 5;

    /** The limit for a copy that has none of its own. */
    public static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    private final Pool pool;
    private final GuestAccess guests;
    private final String deviceId;
    private final String fsUuid;
    private final Duration maxPause;
    private final BooleanSupplier cancelled;

    /**
     * @param fsUuid the UUID by which the guest identifies the file system
     * @param maxPause the VM resumes after this time even if the copy is stuck, and the copy then fails
     */
    public ConsistentCopy(
            Pool pool,
            GuestAccess guests,
            String deviceId,
            String fsUuid,
            Duration maxPause,
            BooleanSupplier cancelled) {
        this.pool = pool;
        this.guests = guests;
        this.deviceId = deviceId;
        this.fsUuid = fsUuid;
        this.maxPause = maxPause;
        this.cancelled = cancelled;
    }

    /**
     * @param holder the instance or VM that uses the disk
     * @param copy performs the copy and returns its size; it may be called again after {@code undo}
     * @param undo deletes the copy if the VM did not stay paused
     * @throws PoolException {@code BUSY} if the VM could not be kept from writing
     */
    public JobResult run(String holder, LongSupplier copy, Runnable undo) throws InterruptedException {
        if (pool.pausesWriters()) {
            return copyPaused(holder, copy, undo, false);
        }
        Optional<HostVolumes.Frozen> onHost = freezeOnHost(holder);
        if (onHost.isPresent()) {
            long bytes;
            boolean stayedFrozen;
            try {
                bytes = copy.getAsLong();
            } finally {
                stayedFrozen = onHost.get().thaw();
            }
            return end(bytes, stayedFrozen);
        }
        Optional<Frozen> frozen = freeze(holder);
        try {
            return end(copy.getAsLong(), frozen.filter(Frozen::lasts).isPresent());
        } finally {
            frozen.map(Frozen::channel).ifPresent(this::thaw);
        }
    }

    /**
     * Like {@link #run}, for a copy that includes data disks. The VM is always paused. vt's init cannot freeze those disks, so the
     * copy is {@code crash} consistent unless the guest has a QEMU guest agent.
     */
    public JobResult runWithDataDisks(String holder, LongSupplier copy, Runnable undo) throws InterruptedException {
        return copyPaused(holder, copy, undo, true);
    }

    private JobResult copyPaused(String holder, LongSupplier copy, Runnable undo, boolean withDataDisks)
            throws InterruptedException {
        long deadline = System.nanoTime() + MAX_WAIT.toNanos();
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            awaitSettled(holder, deadline);
            Optional<Frozen> frozen = freeze(holder);
            try {
                Optional<JobResult> result = attempt(
                        holder,
                        copy,
                        undo,
                        frozen.filter(it -> !withDataDisks || it.channel().freezesAllDisks()));
                if (result.isPresent()) {
                    return result.get();
                }
            } finally {
                frozen.map(Frozen::channel).ifPresent(this::thaw);
            }
            log.info("vm did not stay paused for a copy device={} attempt={}", deviceId, attempt);
        }
        throw new PoolException(PoolException.Problem.BUSY, "the VM ran during each attempt to copy its device");
    }

    private void awaitSettled(String holder, long deadline) throws InterruptedException {
        if (guests.isBusy(holder)) {
            log.info("copy waits for its vm device={} instance={}", deviceId, holder);
        }
        while (guests.isBusy(holder)) {
            if (cancelled.getAsBoolean()) {
                throw new PoolException(PoolException.Problem.CANCELLED, "the copy was cancelled");
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new PoolException(
                        PoolException.Problem.BUSY,
                        "the VM was still starting or stopping after " + MAX_WAIT.toMinutes() + " minutes");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Returns empty if the VM started, stopped or could not be paused, so that there is no usable copy. */
    private Optional<JobResult> attempt(String holder, LongSupplier copy, Runnable undo, Optional<Frozen> frozen)
            throws InterruptedException {
        long pausedAt = System.nanoTime();
        Optional<GuestAccess.Pause> pause = guests.pause(holder, maxPause);
        if (pause.isEmpty() && (guests.isBusy(holder) || !pool.isFree(deviceId))) {
            return Optional.empty();
        }
        // The guest's thaw timer does not run while the VM is paused.
        boolean application = frozen.filter(Frozen::lasts).isPresent();
        long bytes;
        boolean stayedPaused = false;
        Optional<HostVolumes.Frozen> onHost = Optional.empty();
        try {
            // The host writes a container's dirty pages even while it is paused.
            onHost = freezeOnHost(holder);
            application |= onHost.isPresent();
            bytes = copy.getAsLong();
        } finally {
            boolean stayedFrozen = onHost.map(HostVolumes.Frozen::thaw)
                    .orElseGet(
                            () -> pause.isEmpty() || guests.hostVolumes(holder).isEmpty());
            stayedPaused = (pause.isPresent() ? pause.get().end() : pool.isFree(deviceId)) && stayedFrozen;
        }
        Duration took = Duration.ofNanos(System.nanoTime() - pausedAt);
        if (stayedPaused) {
            JobResult result = end(bytes, application);
            return Optional.of(pause.isPresent() ? result.withPauseMs(took.toMillis()) : result);
        }
        undo.run();
        if (pause.isPresent() && took.compareTo(maxPause) >= 0) {
            // Another attempt would pause the VM for as long, with the same result.
            throw new PoolException(PoolException.Problem.DRIVER_ERROR, "the VM ran while its device was copied");
        }
        return Optional.empty();
    }

    private static JobResult end(long bytes, boolean application) {
        return JobResult.snapshot(application ? "application" : "crash", bytes);
    }

    /** @param untilNanos when the guest may thaw it automatically */
    private record Frozen(GuestChannel channel, long untilNanos) {
        boolean lasts() {
            return System.nanoTime() - untilNanos < 0;
        }
    }

    /** Returns empty unless the host has mounted the device for a container. */
    private Optional<HostVolumes.Frozen> freezeOnHost(String holder) throws InterruptedException {
        Optional<HostVolumes> host = guests.hostVolumes(holder);
        Optional<Path> device =
                host.flatMap(volumes -> pool.device(deviceId).filter(file -> volumes.isMounted(holder, file)));
        try {
            return host.isPresent() && device.isPresent()
                    ? Optional.of(host.get().freeze(holder, device.get(), maxPause))
                    : Optional.empty();
        } catch (VmDriverException e) {
            throw new PoolException(PoolException.Problem.DRIVER_ERROR, "could not freeze " + deviceId, e);
        }
    }

    /** Returns empty unless the guest's file system is now frozen. */
    private Optional<Frozen> freeze(String holder) throws InterruptedException {
        Optional<GuestChannel> channel = guests.channel(holder);
        return channel.isPresent() ? freeze(channel.get()) : Optional.empty();
    }

    private Optional<Frozen> freeze(GuestChannel channel) throws InterruptedException {
        Duration thawAfter = channel.hello().maxFreeze();
        Duration fifth = thawAfter.dividedBy(5);
        // The guest's thaw timer starts when it receives the request. A fifth of it is left for clock drift.
        long until = System.nanoTime() + thawAfter.minus(fifth).toNanos();
        try {
            return channel.freeze(fsUuid, thawAfter, fifth.multipliedBy(2))
                    ? Optional.of(new Frozen(channel, until))
                    : Optional.empty();
        } catch (ChannelException e) {
            log.info("guest did not freeze device={} detail={}", deviceId, e.detail());
            // The freeze may still complete, so undo it.
            thaw(channel);
            return Optional.empty();
        }
    }

    /** If the message is lost, the guest thaws on its timer. */
    private void thaw(GuestChannel channel) {
        // The thread of a cancelled job is interrupted, which would fail the write.
        boolean interrupted = Thread.interrupted();
        try {
            channel.thaw(fsUuid);
        } catch (ChannelException e) {
            log.info("could not ask the guest to thaw device={} detail={}", deviceId, e.detail());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
