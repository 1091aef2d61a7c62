package dev.vt.control.apps.release;

import dev.vt.kernel.Digests;
import dev.vt.manifest.Manifest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** Decides whether two releases of an app have the same content. */
final class ReleaseContent {
    private static final Set<String> TERM_OR_NONE = Set.of("", "TERM", "SIGTERM", "15");

    private ReleaseContent() {}

    /**
     * Returns the image digest and the manifest hash. The hash does not cover which processes name TERM explicitly, so that is
     * appended where it matters: when the image has another STOPSIGNAL.
     */
    static String key(ReleaseImage image, Manifest manifest) {
        String key = image.digest() + "/" + manifest.hash();
        List<String> overriding = manifest.processesWithExplicitTerm();
        if (overriding.isEmpty()
                || TERM_OR_NONE.contains(image.config().path("stop_signal").asText(""))) {
            return key;
        }
        return key + "/" + Digests.sha256Hex(String.join(",", overriding).getBytes(StandardCharsets.UTF_8));
    }
}
