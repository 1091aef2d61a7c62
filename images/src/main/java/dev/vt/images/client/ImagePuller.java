package dev.vt.images.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.images.Descriptor;
import dev.vt.images.ImageLimits;
import dev.vt.images.ImageManifest;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.Platform;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/**
 * Downloads images into a directory that is an OCI layout and also has the {@code manifest.json} of {@code docker save}.
 * Used by one thread.
 */
public final class ImagePuller {
    private static final Duration BLOB_TIMEOUT = Duration.ofHours(2);

    private final Path directory;
    private final ObjectNode index = Json.object().put("schemaVersion", 2).put("mediaType", MediaTypes.OCI_INDEX);
    private final ArrayNode dockerManifest = Json.array();

    public ImagePuller(Path directory) {
        this.directory = directory;
    }

    /**
     * Adds the image for one platform. After a failure, the directory still lists only complete images.
     *
     * @param name the name under which Docker and Podman load it
     */
    public void pull(RegistryClient client, RegistryClient.Repository repository, Platform platform, String name)
            throws IOException, InterruptedException {
        OciDigest digest = new ImageResolver(client, ImageLimits.DEFAULT)
                .resolve(repository, platform)
                .digest();
        RegistryClient.FetchedManifest fetched = repository.manifest(digest.toString());
        ImageManifest manifest = ImageManifest.parse(fetched.mediaType(), fetched.content(), ImageLimits.DEFAULT);
        Files.createDirectories(directory.resolve(path(digest)).getParent());
        download(repository, manifest.config());
        for (Descriptor layer : manifest.layers()) {
            download(repository, layer);
        }
        Files.write(directory.resolve(path(digest)), fetched.content());

        ObjectNode entry = new Descriptor(fetched.mediaType(), digest, fetched.content().length).toJson();
        entry.putObject("annotations")
                .put("io.containerd.image.name", name)
                .put("org.opencontainers.image.ref.name", name);
        index.withArrayProperty("manifests").add(entry);
        ObjectNode saved =
                dockerManifest.addObject().put("Config", path(manifest.config().digest()));
        saved.putArray("RepoTags").add(name);
        ArrayNode layers = saved.putArray("Layers");
        manifest.layers().forEach(layer -> layers.add(path(layer.digest())));
        Files.writeString(directory.resolve("oci-layout"), "{\"imageLayoutVersion\":\"1.0.0\"}");
        Files.write(directory.resolve("index.json"), Json.bytes(index));
        Files.write(directory.resolve("manifest.json"), Json.bytes(dockerManifest));
    }

    private void download(RegistryClient.Repository repository, Descriptor blob)
            throws IOException, InterruptedException {
        Path file = directory.resolve(path(blob.digest()));
        if (Files.exists(file)) {
            return;
        }
        Path partial = directory.resolve("partial");
        try {
            repository.download(blob, partial, BLOB_TIMEOUT);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static String path(OciDigest digest) {
        return "blobs/sha256/" + digest.hex();
    }
}
