package dev.vt.images.layer;

import dev.vt.images.MediaTypes.Compression;
import dev.vt.images.OciDigest;
import java.nio.file.Path;

/**
 * A layer blob on disk whose digest has been verified.
 *
 * @param diffId the expected digest of the decompressed tar stream
 */
public record Layer(Path blob, Compression compression, OciDigest diffId) {}
