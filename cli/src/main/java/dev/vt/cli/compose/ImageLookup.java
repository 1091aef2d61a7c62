package dev.vt.cli.compose;

import dev.vt.cli.http.ApiClient;
import dev.vt.cli.launch.convert.ImageFacts;
import dev.vt.images.ImageHealthCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds what an image declares. */
@FunctionalInterface
public interface ImageLookup {
    ImageLookup OFFLINE = _ -> Optional.empty();

    /** @throws CliException if the server cannot read the image */
    Optional<ImageFacts> find(String reference);

    /** The response of {@code inspect-image}. */
    record Inspection(
            List<String> exposedPorts,
            List<String> volumes,
            @Nullable ImageHealthCheck healthCheck) {}

    static ImageFacts inspect(ApiClient api, String appPath, String reference) {
        Inspection found = api.query(
                        appPath + "/inspect-image", Map.of("image_ref", reference), "reading the image " + reference)
                .as(Inspection.class);
        return new ImageFacts(ImageFacts.tcpPorts(found.exposedPorts().stream()), found.volumes(), found.healthCheck());
    }
}
