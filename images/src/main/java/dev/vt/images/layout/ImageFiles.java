package dev.vt.images.layout;

import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.MediaTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The files of a layout directory or of an unpacked archive, by their relative names. */
@FunctionalInterface
interface ImageFiles {
    Optional<Path> find(String name);

    /** A name that leads out of the directory is not found. */
    static ImageFiles in(Path directory) {
        Path root = directory.toAbsolutePath().normalize();
        return name -> Optional.of(name)
                .filter(text -> text.indexOf(0) < 0)
                .map(text -> root.resolve(text).normalize())
                .filter(file -> file.startsWith(root) && Files.isRegularFile(file));
    }

    default Path require(String name) {
        return find(name).orElseThrow(() -> damaged(name + " is missing"));
    }

    /** Reads a manifest, index or configuration. */
    default byte[] document(String name) throws IOException {
        Path file = require(name);
        if (Files.size(file) > MediaTypes.MAX_MANIFEST_BYTES) {
            throw damaged(name + " is larger than 4 MiB");
        }
        return Files.readAllBytes(file);
    }

    static ImageException damaged(String cause) {
        return new ImageException(ImageFailure.LAYER_INVALID, "the image is damaged or incomplete: " + cause)
                .withFix("export it again: docker save --output image.tar IMAGE");
    }
}
