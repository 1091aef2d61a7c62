package dev.vt.images.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.kernel.Json;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Lists the manifests that refer to a manifest, such as signatures and bills of materials (OCI distribution
 * specification 1.1, "Listing Referrers"). The response is always an image index, because clients take a 404 to mean
 * that the registry lacks this API.
 */
final class ReferrerList {
    private static final int MAX_REFERRERS = 1000;
    private static final String FILTER = "artifactType";

    private final RegistryStore store;
    private final RegistryCatalog catalog;
    private final BlobPeers peers;

    ReferrerList(RegistryStore store, RegistryCatalog catalog, BlobPeers peers) {
        this.store = store;
        this.catalog = catalog;
        this.peers = peers;
    }

    void list(String repository, OciDigest subject, ServerRequest request, ServerResponse response) throws IOException {
        Optional<String> wanted = request.query().first(FILTER).asOptional();
        ObjectNode index = Json.object().put("schemaVersion", 2).put("mediaType", MediaTypes.OCI_INDEX);
        ArrayNode manifests = index.putArray("manifests");
        for (RegistryCatalog.Manifest manifest : catalog.referrers(repository, subject, MAX_REFERRERS)) {
            ObjectNode descriptor = descriptor(manifest);
            if (wanted.isEmpty()
                    || wanted.get().equals(descriptor.path("artifactType").asText())) {
                manifests.add(descriptor);
            }
        }
        wanted.ifPresent(type -> response.header("OCI-Filters-Applied", FILTER));
        response.header("Content-Type", MediaTypes.OCI_INDEX).send(Json.bytes(index));
    }

    /** Builds the descriptor, including the artifact type and annotations if the manifest's content is available. */
    private ObjectNode descriptor(RegistryCatalog.Manifest manifest) throws IOException {
        ObjectNode out = Json.object()
                .put("mediaType", manifest.mediaType())
                .put("digest", manifest.digest().toString())
                .put("size", manifest.size());
        Optional<Path> file = store.file(manifest.digest());
        if (file.isEmpty() && peers.fetch(List.of(manifest.content()))) {
            file = store.file(manifest.digest());
        }
        if (file.isPresent()) {
            JsonNode content = Json.parse(Files.readAllBytes(file.get()));
            String type = content.path("artifactType")
                    .asText(content.path("config").path("mediaType").asText(""));
            if (!type.isEmpty()) {
                out.put("artifactType", type);
            }
            if (content.path("annotations").isObject()) {
                out.set("annotations", content.path("annotations"));
            }
        }
        return out;
    }
}
