package dev.vt.agent.image;

import dev.vt.agent.boot.BootException;
import dev.vt.agent.boot.BootResources;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.OciDigest;
import dev.vt.images.rootfs.ImageCache;
import dev.vt.images.rootfs.ImageRequest;
import dev.vt.images.rootfs.RootFilesystem;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Provides root file systems from the node's image cache. Thread-safe: concurrent requests for a digest share one pull
 * and one build, and interrupting one caller does not affect the others.
 */
public final class CachedImages implements BootResources.Images {
    /** Failures after which the next registry host is tried. */
    private static final Set<ImageFailure> TRY_NEXT_HOST = EnumSet.of(
            ImageFailure.NETWORK,
            ImageFailure.TIMEOUT,
            ImageFailure.NOT_FOUND,
            ImageFailure.UNKNOWN_HOST,
            ImageFailure.CONNECTION_REFUSED,
            ImageFailure.UNTRUSTED_CERTIFICATE,
            ImageFailure.TLS);

    /** Failures that credentials or settings from a server might have prevented. */
    private static final Set<ImageFailure> NEEDS_SERVER =
            EnumSet.of(ImageFailure.AUTH, ImageFailure.PRIVATE_ADDRESS, ImageFailure.UNTRUSTED_CERTIFICATE);

    private final ImageCache cache;
    private final Credentials credentials;

    /** Fetches the credentials and settings for a pull from the servers. */
    public interface Credentials {
        /** Returns empty if no server responds. */
        Optional<ImagePull> forPull(String repository, String instanceId) throws InterruptedException;
    }

    public CachedImages(ImageCache cache, Credentials credentials) {
        this.cache = cache;
        this.credentials = credentials;
    }

    @Override
    public RootFilesystem rootfs(String instanceId, String orgId, WorkloadSpec.Image image)
            throws InterruptedException {
        Optional<ImagePull> pull = credentials.forPull(image.repository(), instanceId);
        try {
            return rootfs(orgId, image, pull.orElse(ImagePull.WITHOUT_SERVER));
        } catch (ImageException e) {
            if (pull.isEmpty() && NEEDS_SERVER.contains(e.failure())) {
                throw new BootException(
                        e.failure().reason(),
                        "network: "
                                + (image.pullAlways() ? "the image has pull_policy always" : "the image is not cached")
                                + ", and no server gave this node the credentials to pull it",
                        e);
            }
            throw new BootException(e.failure().reason(), detail(e), e);
        } catch (IllegalArgumentException e) {
            throw new BootException("driver_start_failed", "spec_invalid", e);
        }
    }

    /**
     * Returns the detail code, followed by the cause and fix of a failed pull. A permanent failure has only the code,
     * because the restart policy matches on it.
     */
    private static String detail(ImageException e) {
        ImageFailure failure = e.failure();
        if (!failure.retryable() || !failure.reason().equals(ImageFailure.NETWORK.reason())) {
            return failure.detail();
        }
        return failure.detail() + ": " + e.getMessage()
                + e.fix().map(fix -> "; fix: " + fix).orElse("");
    }

    /** Pulls from the first host that has the image. */
    private RootFilesystem rootfs(String orgId, WorkloadSpec.Image image, ImagePull pull) throws InterruptedException {
        ImageException first = null;
        for (String repository : pull.repositories(image.repository())) {
            try {
                return cache.rootfs(
                        new ImageRequest(
                                repository,
                                image.digest(),
                                image.os(),
                                image.arch(),
                                pull.route(),
                                orgId,
                                image.pullAlways()),
                        pull.credentials());
            } catch (ImageException e) {
                if (!TRY_NEXT_HOST.contains(e.failure())) {
                    throw e;
                }
                first = first == null ? e : first;
            }
        }
        throw first == null ? new IllegalArgumentException("no host to pull from") : first;
    }

    @Override
    public void pin(String instanceId, WorkloadSpec.Image image) {
        // An invalid digest has nothing to pin; the boot reports the error.
        if (OciDigest.isValid(image.digest())) {
            cache.pin(instanceId, image.digest());
        }
    }

    @Override
    public void unpin(String instanceId) {
        cache.unpin(instanceId);
    }
}
