package dev.vt.scheduler.deploy;

import org.jspecify.annotations.Nullable;

/**
 * Evidence that a process does not start, so that waiting longer is pointless.
 *
 * @param reason the instance's reason code
 * @param detail one sentence with the cause
 * @param exitCode null if the process did not exit
 */
public record StartFailure(
        String instanceId,
        String reason,
        String detail,
        @Nullable Integer exitCode) {}
