package dev.vt.control.apps.release;

import dev.vt.control.framework.http.OrgScope;

/** Resolves an image reference on behalf of an org. Thread-safe; blocks for a bounded number of network round trips. */
@FunctionalInterface
public interface ImageLookup {
    /**
     * @param org the org whose images in the built-in registry are visible
     * @param reference an image reference with a tag or a digest
     * @throws dev.vt.kernel.ProblemException {@code invalid_argument}, {@code image_not_found},
     *     {@code image_unsupported}, {@code registry_unavailable}
     */
    ReleaseImage resolve(OrgScope org, String reference);
}
