package dev.vt.control.apps.release;

import dev.vt.images.RegistryCredentials;
import dev.vt.images.client.RegistryRoute;

/** Resolves an image reference at its registry. Thread-safe; blocks for a bounded number of network round trips. */
@FunctionalInterface
public interface ImageSource {
    /**
     * @param reference a valid image reference
     * @throws dev.vt.kernel.ProblemException {@code image_not_found}, {@code image_unsupported}, {@code registry_unavailable}
     */
    ReleaseImage resolve(String reference, RegistryCredentials credentials, RegistryRoute route);
}
