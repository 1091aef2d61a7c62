package dev.vt.images.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.images.OciDigest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compatibility with third-party clients: skopeo pushes, copies, lists, pulls and deletes an image packed by umoci.
 * Needs their packages.
 */
@Tag("slow")
class SkopeoTest {
    private static final int LAYER_BYTES = 3 << 20;

    @TempDir
    Path directory;

    private RegistryFixture registry;

    @BeforeEach
    void start() throws IOException {
        registry = new RegistryFixture(directory.resolve("registry"), RegistryLimits.DEFAULT);
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    private String run(String... command) throws Exception {
        List<String> words = new ArrayList<>(List.of(command));
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        String text = Files.readString(output, StandardCharsets.UTF_8);
        assertThat(process.exitValue())
                .as(String.join(" ", command) + "\n" + text)
                .isZero();
        return text;
    }

    private String image(String name) {
        return "docker://" + registry.host() + "/" + name;
    }

    @Test
    void pushesCopiesListsPullsAndDeletes() throws Exception {
        Path content = Files.createDirectories(directory.resolve("content"));
        byte[] layer = new byte[LAYER_BYTES];
        new Random(1).nextBytes(layer);
        Files.write(content.resolve("data"), layer);
        run("umoci", "init", "--layout", "made");
        run("umoci", "new", "--image", "made:one");
        run("umoci", "insert", "--image", "made:one", "content", "/srv");

        run(
                "skopeo",
                "copy",
                "--dest-tls-verify=false",
                "--dest-creds",
                "me:all",
                "oci:made:one",
                image("acme/web:v1"));
        // The second repository has the layers already: skopeo asks to mount them.
        run(
                "skopeo",
                "copy",
                "--src-tls-verify=false",
                "--dest-tls-verify=false",
                "--src-creds",
                "me:all",
                "--dest-creds",
                "me:all",
                image("acme/web:v1"),
                image("acme/copy:v2"));
        assertThat(run("skopeo", "list-tags", "--tls-verify=false", "--creds", "me:reader", image("acme/copy")))
                .contains("\"v2\"");
        String raw =
                run("skopeo", "inspect", "--raw", "--tls-verify=false", "--creds", "me:reader", image("acme/copy:v2"));
        run(
                "skopeo",
                "copy",
                "--src-tls-verify=false",
                "--src-creds",
                "me:reader",
                image("acme/copy:v2"),
                "oci:pulled:one");
        run("umoci", "unpack", "--rootless", "--image", "pulled:one", "bundle");
        assertThat(directory.resolve("bundle/rootfs/srv/data")).hasBinaryContent(layer);

        run("skopeo", "delete", "--tls-verify=false", "--creds", "me:all", image("acme/copy:v2"));
        HttpRequest gone = HttpRequest.newBuilder(URI.create("http://" + registry.host() + "/v2/acme/copy/manifests/"
                        + OciDigest.of(raw.getBytes(StandardCharsets.UTF_8))))
                .header("Authorization", "Bearer all")
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertThat(http.send(gone, BodyHandlers.discarding()).statusCode()).isEqualTo(404);
        }
    }
}
