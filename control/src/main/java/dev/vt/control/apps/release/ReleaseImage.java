package dev.vt.control.apps.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * The image that a reference resolved to when a release was created.
 *
 * @param digest the digest that the tag pointed to: an index or a single manifest
 * @param platforms the manifest that nodes pull for each platform; never empty
 * @param config the image's runtime configuration: entrypoint, cmd, env, working_dir, user, stop_signal, exposed_ports
 */
public record ReleaseImage(String digest, List<PlatformDigest> platforms, JsonNode config) {
    public ReleaseImage {
        platforms = List.copyOf(platforms);
    }

    /** @param arch as OCI names it, for example {@code amd64} */
    public record PlatformDigest(String os, String arch, String digest) {}
}
