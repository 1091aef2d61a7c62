package dev.vt.control.testing;

import dev.vt.control.apps.release.ImageSource;
import dev.vt.control.apps.release.ReleaseImage;
import dev.vt.images.ImageConfig;
import dev.vt.images.ImageHealthCheck;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.client.RegistryRoute;
import dev.vt.kernel.Digests;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** An in-memory image registry. Thread-safe. */
public final class TestImages implements ImageSource {
    private final Map<String, ReleaseImage> images = new ConcurrentHashMap<>();

    /** Stores content under a reference. Equal content has the same digest. */
    public String put(String reference, String content) {
        return put(reference, content, List.of());
    }

    public String put(String reference, String content, List<String> volumes) {
        return put(reference, content, volumes, null);
    }

    public String put(String reference, String content, List<String> volumes, @Nullable ImageHealthCheck check) {
        String digest = "sha256:" + Digests.sha256Hex(content.getBytes(StandardCharsets.UTF_8));
        ImageConfig config = new ImageConfig(
                "linux",
                "amd64",
                List.of("/app"),
                List.of(),
                List.of("PATH=/bin"),
                "/",
                null,
                null,
                List.of("8443/tcp"),
                volumes,
                check);
        images.put(
                reference,
                new ReleaseImage(
                        digest,
                        List.of(new ReleaseImage.PlatformDigest("linux", "amd64", digest)),
                        Json.toTree(config)));
        return digest;
    }

    /** Stores an image that declares a major version of PostgreSQL. */
    public void putPostgres(String reference, int major) {
        String digest = put(reference, reference);
        ImageConfig config = new ImageConfig(
                "linux",
                "amd64",
                List.of("postgres"),
                List.of(),
                List.of("PG_MAJOR=" + major),
                "/",
                null,
                null,
                List.of());
        images.put(
                reference,
                new ReleaseImage(
                        digest,
                        List.of(new ReleaseImage.PlatformDigest("linux", "amd64", digest)),
                        Json.toTree(config)));
    }

    @Override
    public ReleaseImage resolve(String reference, RegistryCredentials credentials, RegistryRoute route) {
        ReleaseImage image = images.get(reference);
        if (image == null) {
            throw new ProblemException(Problem.of(ErrorCode.IMAGE_NOT_FOUND, "there is no image " + reference));
        }
        return image;
    }
}
