package dev.vt.images.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.images.Descriptor;
import dev.vt.images.ImageIndex;
import dev.vt.images.MediaTypes;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The images that an OCI layout lists in {@code index.json}. */
final class OciImages {
    static final String INDEX = "index.json";

    private static final String FULL_NAME = "io.containerd.image.name";
    private static final String REF_NAME = "org.opencontainers.image.ref.name";
    private static final String SUBJECT = "io.containerd.manifest.subject";

    private final AddedBlobs files;

    OciImages(AddedBlobs files) {
        this.files = files;
    }

    /** An image with several tags is listed once. Signatures and other referrers are left out. */
    List<LocalImages.Image> list() throws IOException {
        Map<Descriptor, List<String>> names = new LinkedHashMap<>();
        for (JsonNode entry : ImageLayout.json(files.document(INDEX), INDEX).path("manifests")) {
            JsonNode annotations = entry.path("annotations");
            if (!annotations.has(SUBJECT)) {
                List<String> known = names.computeIfAbsent(Descriptor.parse(entry), top -> new ArrayList<>());
                String name = annotations
                        .path(FULL_NAME)
                        .asText(annotations.path(REF_NAME).asText(""));
                if (!name.isEmpty()) {
                    known.add(name);
                }
            }
        }
        return names.entrySet().stream()
                .map(image -> new LocalImages.Image(image.getValue(), () -> load(image.getKey())))
                .toList();
    }

    /** With the containerd image store, {@code docker save} writes the whole index but only the platforms that were pulled. */
    private ImageLayout load(Descriptor top) throws IOException {
        ImageLayout whole = new ImageLayout(files, top);
        Optional<String> missing = firstMissing(whole, top);
        if (missing.isEmpty()) {
            return whole;
        }
        if (MediaTypes.INDEXES.contains(top.mediaType())) {
            ObjectNode index = Json.object().put("schemaVersion", 2).put("mediaType", top.mediaType());
            ArrayNode present = index.putArray("manifests");
            for (JsonNode entry : Json.parse(whole.read(top)).path("manifests")) {
                if (firstMissing(whole, Descriptor.parse(entry)).isEmpty()) {
                    present.add(entry);
                }
            }
            byte[] pruned = Json.bytes(index);
            if (!ImageIndex.parse(pruned).entries().isEmpty()) {
                return new ImageLayout(files, files.add(top.mediaType(), pruned));
            }
        }
        throw ImageFiles.damaged(missing.get() + " is missing");
    }

    private Optional<String> firstMissing(ImageLayout layout, Descriptor content) throws IOException {
        String name = ImageLayout.name(content.digest());
        if (files.find(name).isEmpty()) {
            return Optional.of(name);
        }
        if (MediaTypes.INDEXES.contains(content.mediaType()) || MediaTypes.MANIFESTS.contains(content.mediaType())) {
            for (Descriptor child : layout.children(content)) {
                Optional<String> missing = firstMissing(layout, child);
                if (missing.isPresent()) {
                    return missing;
                }
            }
        }
        return Optional.empty();
    }
}
