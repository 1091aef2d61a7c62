package dev.vt.manifest;

import org.jspecify.annotations.Nullable;

/**
 * A file or directory of the project that the CLI adds to the image of a process.
 *
 * @param source relative to the manifest; null once the image contains it
 */
public record ProjectCopy(@Nullable String source, String path) {
    /** The directory of an image whose content the guest's init installs into volumes. */
    public static final String STAGING = "/.vt-copy";

    /** Marks the top of a copied directory in {@link #STAGING}. */
    public static final String MARKER = ".vt-top";
}
