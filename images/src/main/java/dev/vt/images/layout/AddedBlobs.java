package dev.vt.images.layout;

import dev.vt.images.Descriptor;
import dev.vt.images.OciDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The files of a source, plus the blobs created to convert it. The source is never modified. Used by one thread. */
final class AddedBlobs implements ImageFiles {
    private final ImageFiles source;
    private final Path scratch;
    private final Map<String, Path> added = new HashMap<>();

    AddedBlobs(ImageFiles source, Path scratch) {
        this.source = source;
        this.scratch = scratch;
    }

    @Override
    public Optional<Path> find(String name) {
        return Optional.ofNullable(added.get(name)).or(() -> source.find(name));
    }

    Path newFile() throws IOException {
        return Files.createTempFile(scratch, "blob-", "");
    }

    Descriptor add(String mediaType, byte[] content) throws IOException {
        return add(mediaType, Files.write(newFile(), content));
    }

    Descriptor add(String mediaType, Path file) throws IOException {
        OciDigest digest = ImageLayout.digest(Files.newInputStream(file));
        added.put(ImageLayout.name(digest), file);
        return new Descriptor(mediaType, digest, Files.size(file));
    }
}
