package dev.vt.agent.pool;

import java.nio.file.Path;

/**
 * A new device that is being filled. It initially reads as zeros, and is not visible in the pool until {@link #commit}.
 */
public interface StagedDevice extends AutoCloseable {
    /** Returns the file to write. Writes must not extend it. */
    Path path();

    /** Syncs the data and publishes the device under its name. If this throws, the device is not published. */
    void commit();

    /** Deletes the device unless it was committed. */
    @Override
    void close();
}
