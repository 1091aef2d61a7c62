package dev.vt.images.rootfs;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.images.ImageConfig;
import java.nio.file.Path;

/**
 * The metadata file of a root file system. It is written last, so a root without it is incomplete.
 *
 * @param digest the digest of the image manifest
 * @param builder everything other than the layers that determines the output
 * @param layerBytes the size of the compressed layers
 * @param droppedDevices the number of device nodes that were left out
 */
@JsonNaming(SnakeCaseStrategy.class)
record RootMetadata(
        String digest,
        String format,
        String builder,
        String sha256,
        long sizeBytes,
        long layerBytes,
        int droppedDevices,
        ImageConfig config,
        UserTable users) {
    RootFilesystem at(Path file) {
        return new RootFilesystem(file, format, sha256, sizeBytes, config, users);
    }
}
