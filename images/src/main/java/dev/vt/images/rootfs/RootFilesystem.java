package dev.vt.images.rootfs;

import dev.vt.images.ImageConfig;
import java.nio.file.Path;

/**
 * A finished root file system in the node's cache. The file has mode 0444 and never changes.
 *
 * @param path the image file, to be attached read-only as {@code vda}
 * @param format {@code squashfs}
 * @param sha256 the file's digest in lower-case hexadecimal
 * @param sizeBytes the file's size
 * @param config the image's run configuration
 * @param users the image's users and groups, for resolving a workload's user
 */
public record RootFilesystem(
        Path path, String format, String sha256, long sizeBytes, ImageConfig config, UserTable users) {}
