package dev.vt.agent.volume;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies a device whose file system this agent created, and that only the host's kernel has written since. The host
 * mounts no other device. The identity is that of the file, so it does not pass to a copy, a restored backup or a file
 * that an operator has overwritten (ADR 192).
 *
 * @param createdNanos 0 if the pool's file system stores no creation times
 * @param modifiedNanos when the device was last known to be unmounted
 */
@JsonNaming(SnakeCaseStrategy.class)
record HostOrigin(long inode, long createdNanos, long modifiedNanos) {
    private static final Logger log = LoggerFactory.getLogger(HostOrigin.class);

    /** Returns the file's current identity; empty if it cannot be read. */
    static Optional<HostOrigin> of(Path device) {
        try {
            Map<String, Object> file = Files.readAttributes(device, "unix:ino,creationTime,lastModifiedTime");
            long created = nanos(file, "creationTime");
            long modified = nanos(file, "lastModifiedTime");
            // Java substitutes the modification time for a missing creation time.
            return Optional.of(new HostOrigin(
                    (Long) Objects.requireNonNull(file.get("ino")), created == modified ? 0 : created, modified));
        } catch (IOException e) {
            log.warn("could not identify device device={}", device.getFileName(), e);
            return Optional.empty();
        }
    }

    /** Returns whether both are the same file, which a container may have written in between. */
    boolean isSameFile(HostOrigin other) {
        return inode == other.inode && createdNanos == other.createdNanos;
    }

    private static long nanos(Map<String, Object> attributes, String name) {
        return ((FileTime) Objects.requireNonNull(attributes.get(name))).to(TimeUnit.NANOSECONDS);
    }
}
