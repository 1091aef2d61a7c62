package dev.vt.runtime;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The operations of a driver whose volumes are mounted by the host's kernel. That kernel must never parse a file system
 * that a VM could have written, so the caller tracks the origin of each device and converts the others. Thread-safe.
 */
public interface HostVolumes {
    /**
     * Copies the files of an untrusted ext4 into an empty one, with their owners, modes, times, links and extended
     * attributes. Call it from a platform thread: the copy is killed when that thread exits.
     *
     * @param source has no journal to replay; it is read by a confined process, and never mounted or changed
     * @param target created on this host
     */
    Conversion convert(Path source, Path target, Duration limit) throws InterruptedException;

    /** The result of {@link #convert}. Unless it is {@code DONE}, the target must be discarded. */
    enum Conversion {
        DONE,
        DAMAGED,
        /** The source uses an ext4 feature that vt never enables. */
        UNSUPPORTED,
        /** The files do not fit in the target. */
        TARGET_FULL,
        /** Any other failure; the log has the cause. */
        FAILED
    }

    /** Returns whether a file system grows to the size of its device when it is mounted. If not, convert it. */
    boolean growsWhenMounted();

    /**
     * Extends a mounted volume's device and grows its file system. Requires {@link #growsWhenMounted}. Idempotent, and
     * may be called concurrently with other calls for the VM.
     *
     * @throws VmDriverException if the file system was not grown
     */
    void grow(String vmId, Path device, long bytes, Duration limit) throws InterruptedException;

    /** Returns whether the host has mounted this device for the VM. */
    boolean isMounted(String vmId, Path device);

    /**
     * Flushes a mounted volume and blocks all writes to it. It thaws after the limit, when the VM is resumed or killed,
     * or when this process exits. May be called concurrently with other calls for the VM.
     *
     * @throws VmDriverException if it could not be frozen
     */
    Frozen freeze(String vmId, Path device, Duration limit) throws InterruptedException;

    /** A frozen volume. */
    interface Frozen {
        /** Thaws the volume, and returns whether it stayed frozen until this call. */
        boolean thaw();
    }
}
