package dev.vt.agent.volume;

import dev.vt.agent.diskjob.GuestAccess.AttachedDisk;
import dev.vt.agent.volume.VolumeRecord.Status;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.channel.ChannelException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Grows a resized volume while an instance uses it. Runs on the thread of the volume's actor, so no snapshot starts
 * meanwhile. Every step is idempotent, and the record keeps the old size until the file system has the new one, so a
 * restarted agent repeats the work.
 */
final class VolumeGrowth {
    private static final Logger log = LoggerFactory.getLogger(VolumeGrowth.class);
    private static final String RESTART_REQUIRED = "volume_restart_required";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final int MAX_FAILURES = 3;

    private final VolumeServices node;
    private Instant retryAt = Instant.MAX;
    private int failures;
    /** The size that was last deferred to the next start. */
    private long deferredBytes;

    VolumeGrowth(VolumeServices node) {
        this.node = node;
    }

    /** Returns when {@link #advance} should be called again. */
    Instant deadline() {
        return retryAt;
    }

    /**
     * Makes one attempt if one is due, and returns the record to save once the outcome is known.
     *
     * @param device empty if it is missing or must not be changed now
     */
    Optional<VolumeRecord> advance(VolumeRecord volume, Optional<Path> device) throws InterruptedException {
        String holder = volume.holder();
        long wanted = volume.planned().sizeBytes();
        boolean deferred = wanted == deferredBytes && volume.reason().equals(RESTART_REQUIRED);
        if (device.isEmpty()
                || holder == null
                || volume.status() != Status.IN_USE
                || volume.sizeBytes() >= wanted
                || deferred) {
            retryAt = Instant.MAX;
            failures = 0;
            return Optional.empty();
        }
        if (!retryAt.equals(Instant.MAX) && node.timeline().instant().isBefore(retryAt)) {
            return Optional.empty();
        }
        try {
            Optional<AttachedDisk> disk = node.guests().attachedDisk(holder, volume.id());
            return disk.isEmpty() ? Optional.empty() : grow(volume, holder, device.get(), disk.get());
        } catch (VmDriverException | ChannelException e) {
            log.warn("could not grow volume in use volume={} instance={}", volume.id(), holder, e);
            return ++failures < MAX_FAILURES
                    ? Optional.empty()
                    : defer(volume, "the node could not grow the volume in use (the agent's log has the cause)");
        } finally {
            retryAt = node.timeline().instant().plus(RETRY_DELAY);
        }
    }

    private Optional<VolumeRecord> grow(VolumeRecord volume, String holder, Path device, AttachedDisk disk)
            throws InterruptedException {
        if (disk.readOnly()) {
            return defer(volume, "the volume is mounted read-only");
        }
        long bytes = volume.planned().sizeBytes();
        Optional<HostVolumes> host = disk.driver().hostVolumes();
        if (host.isPresent()) {
            if (!host.get().growsWhenMounted()) {
                return defer(volume, "the node's agent lacks CAP_SYS_RESOURCE");
            }
            host.get().grow(holder, device, bytes, TIMEOUT);
            return grown(volume);
        }
        disk.driver().growDisk(holder, disk.index(), bytes);
        return switch (disk.channel().growFileSystem(volume.planned().fsUuid(), bytes, TIMEOUT)) {
            case DONE -> grown(volume);
            case BUSY -> Optional.empty();
            case UNSUPPORTED -> defer(volume, "the instance was started with an older kernel bundle");
            case FAILED -> defer(volume, "the guest could not grow the file system (the process's log has the cause)");
        };
    }

    private static Optional<VolumeRecord> grown(VolumeRecord volume) {
        long bytes = volume.planned().sizeBytes();
        log.info("volume grown in use volume={} size_bytes={}", volume.id(), bytes);
        return Optional.of(volume.withStatus(Status.IN_USE, bytes));
    }

    private Optional<VolumeRecord> defer(VolumeRecord volume, String cause) {
        deferredBytes = volume.planned().sizeBytes();
        return Optional.of(
                volume.withReason(RESTART_REQUIRED, cause + ", so the new size applies when its process next starts"));
    }
}
