package dev.vt.images;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an OCI image configuration that determine how the image runs.
 *
 * @param os as declared by the image
 * @param architecture as declared by the image
 * @param entrypoint precedes {@code cmd} when a process has no command of its own
 * @param cmd arguments of the entry point, or the whole command
 * @param env {@code NAME=value}, in the image's order
 * @param workingDir null for {@code /}
 * @param user a name or number, optionally with {@code :group}; null for root
 * @param stopSignal null for the platform's default
 * @param exposedPorts as written, for example {@code 8080/tcp}, sorted
 * @param volumes the paths of {@code VOLUME}, sorted; absent in what earlier versions stored
 * @param healthCheck null if the image has none
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ImageConfig(
        String os,
        String architecture,
        List<String> entrypoint,
        List<String> cmd,
        List<String> env,
        @Nullable String workingDir,
        @Nullable String user,
        @Nullable String stopSignal,
        List<String> exposedPorts,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> volumes,

        @Nullable ImageHealthCheck healthCheck) {
    public ImageConfig {
        entrypoint = List.copyOf(entrypoint);
        cmd = List.copyOf(cmd);
        env = List.copyOf(env);
        exposedPorts = List.copyOf(exposedPorts);
        volumes = List.copyOf(volumes);
    }

    /** For an image without volumes and without a health check. */
    public ImageConfig(
            String os,
            String architecture,
            List<String> entrypoint,
            List<String> cmd,
            List<String> env,
            @Nullable String workingDir,
            @Nullable String user,
            @Nullable String stopSignal,
            List<String> exposedPorts) {
        this(os, architecture, entrypoint, cmd, env, workingDir, user, stopSignal, exposedPorts, List.of(), null);
    }

    /** Reads {@code application/vnd.oci.image.config.v1+json} and Docker's form of it; unknown fields are ignored. */
    public static ImageConfig ofOci(JsonNode document) {
        JsonNode config = document.path("config");
        return new ImageConfig(
                document.path("os").asText(""),
                document.path("architecture").asText(""),
                texts(config.path("Entrypoint")),
                texts(config.path("Cmd")),
                texts(config.path("Env")),
                textOrNull(config.path("WorkingDir")),
                textOrNull(config.path("User")),
                textOrNull(config.path("StopSignal")),
                sortedKeys(config.path("ExposedPorts")),
                sortedKeys(config.path("Volumes")),
                ImageHealthCheck.ofDocker(config.path("Healthcheck")).orElse(null));
    }

    public Platform platform() {
        return new Platform(os, architecture);
    }

    private static List<String> sortedKeys(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey).sorted().toList();
    }

    private static List<String> texts(JsonNode array) {
        List<String> result = new ArrayList<>();
        array.forEach(element -> result.add(element.asText()));
        return result;
    }

    private static @Nullable String textOrNull(JsonNode node) {
        return node.isTextual() && !node.asText().isEmpty() ? node.asText() : null;
    }
}
