package dev.vt.images.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.images.Descriptor;
import dev.vt.images.MediaTypes;
import dev.vt.images.MediaTypes.Compression;
import dev.vt.images.OciDigest;
import dev.vt.kernel.Json;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** Converts the legacy form of {@code docker save}, which has {@code manifest.json} and no image manifests, to OCI images. */
final class DockerSaveImages {
    static final String MANIFEST = "manifest.json";

    private static final Pattern DIGEST_IN_NAME = Pattern.compile("[0-9a-f]{64}");

    private final AddedBlobs files;
    /** By diff id: the images of one archive share layers. */
    private final Map<String, Descriptor> converted = new HashMap<>();

    DockerSaveImages(AddedBlobs files) {
        this.files = files;
    }

    List<LocalImages.Image> list() throws IOException {
        JsonNode entries = ImageLayout.json(files.document(MANIFEST), MANIFEST);
        List<LocalImages.Image> images = new ArrayList<>();
        for (JsonNode entry : entries) {
            if (!entry.path("Config").isTextual()) {
                throw LocalImages.notAnImage();
            }
            List<String> names = new ArrayList<>();
            entry.path("RepoTags").forEach(tag -> names.add(tag.asText()));
            images.add(new LocalImages.Image(names, () -> convert(entry)));
        }
        return images;
    }

    private ImageLayout convert(JsonNode entry) throws IOException {
        String configName = entry.path("Config").asText();
        byte[] config = files.document(configName);
        Matcher named = DIGEST_IN_NAME.matcher(configName);
        if (named.find() && !named.group().equals(OciDigest.of(config).hex())) {
            throw ImageLayout.mismatch(configName);
        }
        JsonNode diffIds = ImageLayout.json(config, configName).path("rootfs").path("diff_ids");
        JsonNode layerNames = entry.path("Layers");
        if (diffIds.size() != layerNames.size()) {
            throw ImageFiles.damaged(MANIFEST + " and " + configName + " list different numbers of layers");
        }
        ObjectNode manifest = Json.object().put("schemaVersion", 2).put("mediaType", MediaTypes.OCI_MANIFEST);
        manifest.set("config", files.add(MediaTypes.OCI_CONFIG, config).toJson());
        ArrayNode layers = manifest.putArray("layers");
        for (int i = 0; i < layerNames.size(); i++) {
            String diffId = diffIds.path(i).asText();
            Descriptor layer = converted.get(diffId);
            if (layer == null) {
                layer = layer(layerNames.path(i).asText(), diffId);
                converted.put(diffId, layer);
            }
            layers.add(layer.toJson());
        }
        return new ImageLayout(files, files.add(MediaTypes.OCI_MANIFEST, Json.bytes(manifest)));
    }

    /** Docker stores layers uncompressed; other tools that write this form compress them. */
    private Descriptor layer(String name, String diffId) throws IOException {
        Path file = files.require(name);
        Compression compression;
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            compression = UnpackedArchive.compression(in);
            if (!ImageLayout.digest(UnpackedArchive.decompressed(in)).toString().equals(diffId)) {
                throw ImageLayout.mismatch(name);
            }
        } catch (IOException e) {
            throw ImageFiles.damaged(name + " cannot be decompressed");
        }
        return switch (compression) {
            case NONE -> files.add(MediaTypes.OCI_LAYER_GZIP, gzipped(file));
            case GZIP -> files.add(MediaTypes.OCI_LAYER_GZIP, file);
            case ZSTD -> files.add(MediaTypes.OCI_LAYER_ZSTD, file);
        };
    }

    /** The output depends only on the input, so an unchanged layer is not uploaded again. */
    private Path gzipped(Path file) throws IOException {
        GzipParameters fast = new GzipParameters();
        fast.setCompressionLevel(Deflater.BEST_SPEED);
        fast.setBufferSize(1 << 16);
        Path compressed = files.newFile();
        try (OutputStream out = new GzipCompressorOutputStream(Files.newOutputStream(compressed), fast)) {
            Files.copy(file, out);
        }
        return compressed;
    }
}
