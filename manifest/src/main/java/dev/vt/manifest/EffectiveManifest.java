package dev.vt.manifest;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The typed manifest of one environment, with its overrides merged and all defaults filled in.
 *
 * @param hash {@code effective_hash}: computed like {@code manifest_hash}, over the merged document without
 *     {@code environments}
 * @param processes by name, including the server of shared volumes
 * @param volumes sorted by name
 * @param routes sorted by hostname and port; null if the manifest has no {@code routes} key, in which case a deploy
 *     does not change routes
 * @param releaseCommand null if a deploy starts its rollout immediately
 */
public record EffectiveManifest(
        String hash,
        SortedMap<String, ProcessSpec> processes,
        List<VolumeSpec> volumes,
        @Nullable List<RouteSpec> routes,
        @Nullable ReleaseCommand releaseCommand) {
    public EffectiveManifest {
        processes = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(processes));
        volumes = List.copyOf(volumes);
        routes = routes == null ? null : List.copyOf(routes);
    }

    public Optional<ProcessSpec> process(String name) {
        return Optional.ofNullable(processes.get(name));
    }

    /** A volume created by the environment's first deploy. */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonIgnoreProperties("shared")
    public record VolumeSpec(String name, long sizeBytes, String filesystem, boolean backupEnabled) {}

    /**
     * A route that the deploy creates.
     *
     * @param hostname normalized by {@link Hostnames}; null only for {@code tcp_raw} and {@code udp}
     * @param listenPort the port that the edge listens on
     * @param process target process type
     * @param port target port number
     * @param kind {@code tls_passthrough}, {@code tcp_raw}, {@code udp} or {@code http}
     * @param proxyProtocol {@code off} or {@code v2}
     * @param ipv4 {@code off}, {@code also} or {@code required}
     * @param pathPrefix for {@code http} routes only, without a trailing slash; null matches every path
     * @param redirectFrom normalized hostnames; like the other options of {@code http} routes, null if the manifest omits it
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record RouteSpec(
            @Nullable String hostname,
            int listenPort,
            String process,
            int port,
            String kind,
            String proxyProtocol,
            boolean backendExpectsProxyProtocol,
            String ipv4,
            boolean allowNoSni,
            @Nullable String pathPrefix,
            @Nullable Boolean stripPrefix,
            @Nullable Boolean sticky,
            @Nullable Boolean compress,
            @Nullable Boolean http2,
            @Nullable Long maxBodyBytes,
            @Nullable List<String> allow,
            @Nullable List<String> redirectFrom) {}

    static EffectiveManifest of(ObjectNode document) {
        SortedMap<String, ProcessSpec> processes = new TreeMap<>();
        document.path("processes")
                .fieldNames()
                .forEachRemaining(name -> processes.put(name, ProcessSpec.of(name, document)));
        MountLayout.server(processes.values()).ifPresent(server -> processes.put(server.name(), server));
        return new EffectiveManifest(
                Manifest.hashOf(document),
                processes,
                list(document.path("volumes"), VolumeSpec.class),
                document.has("routes") ? list(document.path("routes"), RouteSpec.class) : null,
                ReleaseCommand.of(document.path("deploy"), processes));
    }

    static <T> List<T> list(JsonNode array, Class<T> type) {
        List<T> values = new ArrayList<>();
        array.forEach(element -> values.add(Json.convert(element, type)));
        return values;
    }
}
