package dev.vt.kernel;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.io.File;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The size and free space of the file system that holds a role's data directory.
 *
 * @param totalBytes 0 if the size is unknown
 * @param freeBytes the space that an unprivileged process may use
 */
@JsonNaming(SnakeCaseStrategy.class)
public record DiskUsage(String path, long totalBytes, long freeBytes) {
    /** Leaves space for a few segments of PostgreSQL's write-ahead log and of the Raft log. */
    public static final long FULL_BYTES = 64L << 20;

    private static final long GIB = 1L << 30;

    /** How urgent it is to free space. */
    public enum Level {
        OK,
        /** The free space is below 1 GiB, or below both a tenth of the disk and 10 GiB. */
        LOW,
        FULL;

        public String wire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Takes one system call. The size is unknown if the directory does not exist. */
    public static DiskUsage measure(Path directory) {
        File file = directory.toFile();
        return new DiskUsage(directory.toString(), file.getTotalSpace(), file.getUsableSpace());
    }

    /** A disk of unknown size is {@code OK}. */
    public Level level() {
        if (totalBytes <= 0) {
            return Level.OK;
        }
        if (freeBytes < FULL_BYTES) {
            return Level.FULL;
        }
        return freeBytes < Math.clamp(totalBytes / 10, GIB, 10 * GIB) ? Level.LOW : Level.OK;
    }

    /** Describes a disk that is low on space or full. */
    public String problem() {
        return "the disk of " + path + (level() == Level.FULL ? " is full: " : " is nearly full: ") + size(freeBytes)
                + " of " + size(totalBytes) + " free";
    }

    public String fix() {
        return "free space or enlarge the disk; to see what uses it: sudo du -xh -d 2 " + path + " | sort -h | tail";
    }

    private static String size(long bytes) {
        return bytes < GIB ? (bytes >> 20) + " MiB" : String.format(Locale.ROOT, "%.1f GiB", (double) bytes / GIB);
    }
}
