package dev.vt.images.rootfs;

import dev.vt.images.ImageException;
import dev.vt.images.RegistryCredentials;

/** A node's cache of root file systems. Thread-safe; calls block and are interruptible. */
public interface ImageCache {
    /**
     * Returns the root file system of an image, pulling and building it if it is not cached. Concurrent callers for the
     * same digest share one pull and one build, which are cancelled when the last caller is interrupted.
     *
     * @throws ImageException if the pull or the build fails
     * @throws InterruptedException if the waiting thread was interrupted
     */
    RootFilesystem rootfs(ImageRequest request, RegistryCredentials credentials) throws InterruptedException;

    /**
     * Protects an image from eviction. Call it before {@link #rootfs}. Each owner pins one digest; pinning another
     * replaces the first.
     *
     * @param owner for example an instance id
     * @param digest {@code sha256:…} of the per-architecture manifest
     */
    void pin(String owner, String digest);

    /** Removes an owner's pin, if it has one. */
    void unpin(String owner);
}
