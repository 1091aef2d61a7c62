package dev.vt.runtime;

import java.time.Duration;

/**
 * The statistics of a live migration, measured at the source.
 *
 * @param bytes the bytes sent for memory, disks and devices
 * @param total the time from the call to the target's confirmation
 * @param pause the guest's downtime up to that confirmation; it stays paused until the target resumes it
 */
public record Migration(long bytes, Duration total, Duration pause) {
    /** The {@link VmDriverException#detail} if the target cannot continue the guest. The message gives the cause. */
    public static final String INCOMPATIBLE = "incompatible_machine";
}
