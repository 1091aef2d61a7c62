package dev.vt.cli.image;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.images.Descriptor;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarWriter;
import dev.vt.images.layout.ImageLayout;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.manifest.LocalSources;
import dev.vt.manifest.ProjectCopy;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The image layer with the project files of one process. It has no entries for parent directories, which keep their owners and modes. */
final class ProjectLayer {
    private static final String OPAQUE = "/.wh..wh..opq";

    /** @param file null for an empty file */
    private record Item(TarEntry.Type type, @Nullable Path file) {
        static final Item EMPTY = new Item(TarEntry.Type.FILE, null);
    }

    private final TreeMap<String, Item> items = new TreeMap<>();

    /** @param directory that of the manifest */
    ProjectLayer(Path directory, LocalSources sources) throws IOException {
        for (ProjectCopy copy : sources.copies()) {
            Path root = directory.resolve(Objects.requireNonNull(copy.source())).normalize();
            if (!Files.exists(root)) {
                throw LoginOptions.invalid(
                        "file not found: " + root, "correct processes." + sources.process() + ".copy");
            }
            add(root, copy.path(), sources);
        }
        // Such a file may be a secret, which must not reach the registry.
        sources.filePaths().forEach(path -> items.replace(path, Item.EMPTY));
    }

    private void add(Path root, String path, LocalSources sources) throws IOException {
        boolean directory = Files.isDirectory(root);
        String staging = sources.mountPaths().stream().anyMatch(mount -> (path + "/").startsWith(mount + "/"))
                ? ProjectCopy.STAGING
                : "";
        List<String> covered = Stream.concat(
                        sources.mountPaths().stream(), sources.copies().stream().map(ProjectCopy::path))
                .filter(other -> other.startsWith(path + "/"))
                .toList();
        // As under a bind mount, the image's own content is hidden. It then does not fill a new volume either.
        items.put(directory ? path + OPAQUE : path, Item.EMPTY);
        if (directory && !staging.isEmpty()) {
            items.put(staging + path + "/" + ProjectCopy.MARKER, Item.EMPTY);
        }
        for (Path file : ProjectTree.list(root)) {
            String target = file.equals(root) ? path : path + "/" + root.relativize(file);
            if (covered.stream().anyMatch(other -> (target + "/").startsWith(other + "/"))) {
                continue;
            }
            if (Files.isSymbolicLink(file) && !file.equals(root)) {
                items.put(staging + target, new Item(TarEntry.Type.SYMLINK, file));
            } else if (Files.isDirectory(file)) {
                items.put(staging + target, new Item(TarEntry.Type.DIRECTORY, file));
            } else if (Files.isRegularFile(file)) {
                items.put(staging + target, new Item(TarEntry.Type.FILE, file));
            }
        }
    }

    /** Returns a digest without modification times, which is the same for every checkout. */
    OciDigest contentDigest() throws IOException {
        return write(OutputStream.nullOutputStream(), /* withTimes= */ false);
    }

    /** Puts the layer on top of the only image of an OCI layout. */
    void appendTo(Path layout) throws IOException {
        Path blobs = layout.resolve("blobs/sha256");
        Path tar = layout.resolve("layer.tar");
        // Web servers derive cache validators from the times.
        OciDigest digest = write(Files.newOutputStream(tar), /* withTimes= */ true);
        Descriptor layer = new Descriptor(MediaTypes.OCI_LAYER, digest, Files.size(tar));
        Files.move(tar, blobs.resolve(digest.hex()), StandardCopyOption.REPLACE_EXISTING);

        ImageLayout base = ImageLayout.open(layout);
        ObjectNode manifest = (ObjectNode) Json.parse(base.read(base.image()));
        ObjectNode config = (ObjectNode) Json.parse(base.read(Descriptor.parse(manifest.path("config"))));
        config.withObjectProperty("rootfs").withArrayProperty("diff_ids").add(digest.toString());
        config.remove("history");
        manifest.put("mediaType", MediaTypes.OCI_MANIFEST).set("config", store(blobs, MediaTypes.OCI_CONFIG, config));
        for (JsonNode lower : manifest.path("layers")) {
            if (lower.path("mediaType").asText().endsWith(".tar.gzip")) {
                ((ObjectNode) lower).put("mediaType", MediaTypes.OCI_LAYER_GZIP);
            }
        }
        manifest.withArrayProperty("layers").add(layer.toJson());
        ObjectNode index = Json.object().put("schemaVersion", 2);
        index.putArray("manifests").add(store(blobs, MediaTypes.OCI_MANIFEST, manifest));
        Files.write(layout.resolve("index.json"), Json.bytes(index));
    }

    private static JsonNode store(Path blobs, String mediaType, JsonNode document) throws IOException {
        byte[] content = Json.bytes(document);
        OciDigest digest = OciDigest.of(content);
        Files.write(blobs.resolve(digest.hex()), content);
        return new Descriptor(mediaType, digest, content.length).toJson();
    }

    private OciDigest write(OutputStream out, boolean withTimes) throws IOException {
        MessageDigest hash = Digests.newSha256();
        try (TarWriter tar = new TarWriter(new DigestOutputStream(out, hash))) {
            for (Map.Entry<String, Item> item : items.entrySet()) {
                String name = bytes(item.getKey().substring(1));
                Path file = item.getValue().file();
                TarEntry.Type type = item.getValue().type();
                if (file == null) {
                    tar.write(TarEntry.file(name, 0644, 0), null);
                } else if (type == TarEntry.Type.SYMLINK) {
                    tar.write(
                            TarEntry.symlink(
                                    name, bytes(Files.readSymbolicLink(file).toString())),
                            null);
                } else if (type == TarEntry.Type.DIRECTORY) {
                    tar.write(TarEntry.directory(name + "/", mode(file)), null);
                } else {
                    long time = withTimes
                            ? Math.max(0, Files.getLastModifiedTime(file).toMillis() / 1000)
                            : 0;
                    try (InputStream content = Files.newInputStream(file)) {
                        tar.write(
                                new TarEntry(type, name, "", mode(file), 0, 0, time, Files.size(file), Map.of(), 0),
                                content);
                    }
                }
            }
        }
        return new OciDigest(HexFormat.of().formatHex(hash.digest()));
    }

    /** The local owner means nothing in the instance, so every user may read. */
    private static int mode(Path file) throws IOException {
        boolean open = Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_WRITE);
        return (Files.isExecutable(file) ? 0755 : 0644) | (open ? 0022 : 0);
    }

    private static String bytes(String name) {
        return new String(name.getBytes(UTF_8), ISO_8859_1);
    }
}
