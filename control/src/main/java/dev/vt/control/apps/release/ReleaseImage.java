package dev.vt.control.apps.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * The image that a reference resolved to when a release was created.
 *
 * @param digest the digest that the tag pointed to: an index or a single manifest
 * @param platforms the manifest that nodes pull for each platform; never empty
 * @param config the image's runtime configuration: entrypoint, cmd, env, working_dir, user, stop_signal, exposed_ports, volumes,
 *     health_check
 */
public record ReleaseImage(String digest, List<PlatformDigest> platforms, JsonNode config) {
    public ReleaseImage {
        platforms = List.copyOf(platforms);
    }

    /** Returns the architectures for which the image has a Linux manifest. */
    public List<String> architectures() {
        return platforms.stream()
                .filter(platform -> platform.os().equals("linux"))
                .map(PlatformDigest::arch)
                .toList();
    }

    /** Returns the paths that the image declares with {@code VOLUME}. */
    public List<String> volumes() {
        return config.path("volumes").valueStream().map(JsonNode::asText).toList();
    }

    /** @param arch as OCI names it, for example {@code amd64} */
    public record PlatformDigest(String os, String arch, String digest) {}
}
