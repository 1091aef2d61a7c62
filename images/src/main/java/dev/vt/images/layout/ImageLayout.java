package dev.vt.images.layout;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.images.Descriptor;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** One image, or one index of images, whose blobs are local files. */
public final class ImageLayout {
    private final ImageFiles files;
    private final Descriptor image;

    ImageLayout(ImageFiles files, Descriptor image) {
        this.files = files;
        this.image = image;
    }

    /** @throws ImageException {@code unsupported} if the directory does not hold exactly one image */
    public static ImageLayout open(Path directory) throws IOException {
        ImageFiles files = ImageFiles.in(directory);
        JsonNode manifests = json(files.document("index.json"), "index.json").path("manifests");
        if (manifests.size() != 1) {
            throw new ImageException(ImageFailure.UNSUPPORTED, "the layout does not hold exactly one image");
        }
        return new ImageLayout(files, Descriptor.parse(manifests.path(0)));
    }

    /** The manifest or index. */
    public Descriptor image() {
        return image;
    }

    public Path blob(OciDigest digest) {
        return files.require(name(digest));
    }

    /** @throws ImageException if the file does not have the blob's size and digest */
    public Path verifiedBlob(Descriptor blob) throws IOException {
        Path file = blob(blob.digest());
        if (Files.size(file) != blob.size()
                || !digest(Files.newInputStream(file)).equals(blob.digest())) {
            throw mismatch(name(blob.digest()));
        }
        return file;
    }

    /** The content of a manifest or index, verified. */
    public byte[] read(Descriptor manifest) throws IOException {
        byte[] content = files.document(name(manifest.digest()));
        if (!OciDigest.of(content).equals(manifest.digest())) {
            throw mismatch(name(manifest.digest()));
        }
        return content;
    }

    /** Manifests of an index, or configuration and layers of a manifest. */
    public List<Descriptor> children(Descriptor manifest) throws IOException {
        JsonNode document = json(read(manifest), name(manifest.digest()));
        List<Descriptor> children = new ArrayList<>();
        if (MediaTypes.INDEXES.contains(manifest.mediaType())) {
            document.path("manifests").forEach(node -> children.add(Descriptor.parse(node)));
        } else {
            children.add(Descriptor.parse(document.path("config")));
            document.path("layers").forEach(node -> children.add(Descriptor.parse(node)));
        }
        return children;
    }

    static String name(OciDigest digest) {
        return "blobs/sha256/" + digest.hex();
    }

    static JsonNode json(byte[] content, String name) {
        try {
            return Json.parse(content);
        } catch (IllegalArgumentException e) {
            throw ImageFiles.damaged(name + " is not valid JSON");
        }
    }

    /** Reads the stream to its end and closes it. */
    static OciDigest digest(InputStream content) throws IOException {
        try (DigestInputStream in = new DigestInputStream(content, Digests.newSha256())) {
            in.transferTo(OutputStream.nullOutputStream());
            return new OciDigest(HexFormat.of().formatHex(in.getMessageDigest().digest()));
        }
    }

    static ImageException mismatch(String name) {
        return ImageFiles.damaged(name + " does not match its digest");
    }
}
