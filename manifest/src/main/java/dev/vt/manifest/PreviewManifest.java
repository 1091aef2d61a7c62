package dev.vt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives the manifest of a preview from that of a branch. Pure.
 *
 * @param hostname replaces every hostname of the branch, so that a branch cannot claim one
 * @param sleepAfterSeconds 0 if previews never sleep
 */
public record PreviewManifest(String name, String hostname, int sleepAfterSeconds) {
    /** The environment whose overrides apply to all previews. */
    public static final String TEMPLATE = "preview";

    private static final String WEB = "web";
    private static final int HTTPS = 443;
    private static final int PLAIN_HTTP = 80;

    /** A preview's manifest, and the URL that it serves. */
    public record Derived(Manifest manifest, String url) {}

    /** Returns empty if the branch has neither an HTTP route nor a process that could receive one. */
    public Optional<Derived> derive(Manifest branch) {
        ObjectNode document = Overrides.merge(branch.normalized(), TEMPLATE);
        List<ObjectNode> routes = routes(branch);
        if (routes.isEmpty()) {
            return Optional.empty();
        }
        routes.forEach(route -> route.put("hostname", hostname).remove(List.of("redirect_from", "ipv4")));
        document.putArray("routes").addAll(routes);
        int port = routes.getFirst().path("listen_port").asInt(HTTPS);
        String url = "https://" + hostname + (port == HTTPS ? "" : ":" + port);
        document.withObject("/env/vars").put("PREVIEW_NAME", name).put("PREVIEW_URL", url);
        document.path("volumes").forEach(volume -> ((ObjectNode) volume).put("backup_enabled", false));
        document.path("processes").forEach(process -> restrict((ObjectNode) process));
        return Optional.of(new Derived(Manifest.ofNormalized(document), url));
    }

    /** A scheduled process remains without replicas, because the release command may use its settings. */
    private void restrict(ObjectNode process) {
        int replicas = process.has("schedule")
                ? 0
                : Math.min(1, process.at("/scaling/min").asInt());
        process.remove(List.of("schedule", "schedule_timezone", "schedule_timeout_seconds", "sleep_after"));
        process.putObject("scaling").put("min", replicas).put("max", 1);
        ProcessSpec.regions(process).ranked().stream()
                .findFirst()
                .ifPresent(region -> process.putObject("regions").put(region, 1));
        process.remove("fallback");
        if (sleepAfterSeconds > 0 && !process.path("ports").isEmpty() && !Ports.hasUdp(process)) {
            process.put("sleep_after", sleepAfterSeconds);
        }
    }

    /** Returns the HTTP routes of one hostname, from the first environment that has any. */
    private static List<ObjectNode> routes(Manifest branch) {
        for (String environment : Stream.concat(Stream.of(TEMPLATE), branch.environments().stream())
                .toList()) {
            List<ObjectNode> http = Overrides.merge(branch.normalized(), environment)
                    .path("routes")
                    .valueStream()
                    .map(ObjectNode.class::cast)
                    .filter(route -> route.path("kind").asText().equals("http"))
                    .filter(route -> route.path("listen_port").asInt() != PLAIN_HTTP)
                    .sorted(Comparator.comparing(
                            route -> !route.path("process").asText().equals(WEB)))
                    .toList();
            if (!http.isEmpty()) {
                return http.stream()
                        .filter(route -> Stream.of("hostname", "listen_port")
                                .allMatch(key ->
                                        route.path(key).equals(http.getFirst().path(key))))
                        .toList();
            }
        }
        JsonNode ports = branch.normalized().path("processes").path(WEB).path("ports");
        return ports.size() == 1 && !Ports.isUdp(ports.path(0))
                ? List.of(Json.object()
                        .put("kind", "http")
                        .put("process", WEB)
                        .put("port", ports.at("/0/internal").asInt()))
                : List.of();
    }
}
