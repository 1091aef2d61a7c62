package dev.vt.control.apps.release;

import dev.vt.kernel.Digests;
import dev.vt.manifest.Manifest;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Decides whether two releases of an app have the same content. */
final class ReleaseContent {
    private static final Set<String> TERM_OR_NONE = Set.of("", "TERM", "SIGTERM", "15");

    private ReleaseContent() {}

    /**
     * Returns the image digest and the manifest hash, followed by the digests of the processes' own images. The hash does not cover which
     * processes name TERM explicitly, so that is appended where it matters: when the image has another STOPSIGNAL.
     */
    static String key(ReleaseImages images, Manifest manifest) {
        List<String> overriding = manifest.processesWithExplicitTerm().stream()
                .filter(process -> !TERM_OR_NONE.contains(
                        images.of(process).imageConfig().path("stop_signal").asText("")))
                .toList();
        return images.app().imageDigest() + "/" + manifest.hash() + part(overriding)
                + part(images.processDigests().values());
    }

    private static String part(Collection<String> values) {
        return values.isEmpty()
                ? ""
                : "/" + Digests.sha256Hex(String.join(",", values).getBytes(StandardCharsets.UTF_8));
    }
}
