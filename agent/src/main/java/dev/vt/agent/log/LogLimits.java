package dev.vt.agent.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The storage and rate limits for logs on a node.
 *
 * @param nodeBytes the quota of all instances; above it, the org that uses the most loses its oldest segments
 * @param instanceBytes the quota of one instance, running or not; above it, its oldest segments are deleted
 * @param bytesPerSecond the sustained rate of one instance; new lines above it are dropped
 * @param burst the burst size of one instance, in bytes
 * @param nodeBytesPerSecond the total rate, shared equally between the instances that are writing
 */
public record LogLimits(long nodeBytes, long instanceBytes, long bytesPerSecond, long burst, long nodeBytesPerSecond) {
    private static final long MAX_NODE_BYTES = 10L << 30;

    /** Returns the rate of one instance while {@code writing} instances are writing. */
    long share(long writing) {
        return Math.min(bytesPerSecond, nodeBytesPerSecond / Math.max(1, writing));
    }

    /**
     * Returns the defaults. The node gets 10 GiB or a tenth of the disk, whichever is less, and 50 MiB/s. An instance
     * gets 64 MiB, and 1 MiB/s with bursts of 4 MiB.
     */
    public static LogLimits of(Path directory) {
        try {
            Files.createDirectories(directory);
            FileStore disk = Files.getFileStore(directory);
            return new LogLimits(
                    Math.min(MAX_NODE_BYTES, disk.getTotalSpace() / 10), 64 << 20, 1 << 20, 4 << 20, 50 << 20);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the size of the log disk", e);
        }
    }
}
