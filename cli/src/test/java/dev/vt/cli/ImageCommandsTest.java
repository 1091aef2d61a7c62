package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.vt.images.ImageConfig;
import dev.vt.images.layout.LayoutWriter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pushes and builds, with scripts in place of the container tools. */
class ImageCommandsTest {
    private static final String RELEASES = GoldenCases.O + "/apps/" + Fixtures.APP + "/releases";

    @TempDir
    Path home;

    private StubApi api;

    @BeforeEach
    void prepare() throws IOException {
        api = new StubApi().on("GET /v1/capabilities", """
                {"version": "1", "api": "v1", "features": [], "schemas": [], "limits": {}, "architectures": ["arm64"]}""");
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("tmp"));
        Files.writeString(
                home.resolve("vt.toml"), "schema_version = \"v1\"\n[processes.web.resources]\nmemory = \"256Mi\"\n");
        Files.writeString(home.resolve("Containerfile"), "FROM scratch\n");
        new LayoutWriter()
                .file("/app", new byte[1], 0755)
                .write(
                        home.resolve("layout"),
                        new ImageConfig(
                                "linux", "arm64", List.of(), List.of("/app"), List.of(), "/", null, null, List.of()));
    }

    @AfterEach
    void stop() {
        api.close();
        assertThat(home.resolve("tmp")).isEmptyDirectory();
    }

    private void tool(String name, String script) throws IOException {
        Path file = Files.writeString(home.resolve("bin").resolve(name), "#!/bin/sh\nPATH=/usr/bin:/bin\n" + script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private Invocation vt(String stdin, String... arguments) {
        Map<String, String> env = Map.of(
                "VT_ORG", "acme", "VT_APP", "shop", "VT_ENV", "prod", "PATH", home + "/bin", "TMPDIR", home + "/tmp");
        return Invocation.run(api.url(), home, stdin, List.of(arguments), env);
    }

    @Test
    void dockerBuildsForTheNodesPlatformAndItsImageIsPushedBelowTheOrg() throws IOException {
        tool("docker", "echo \"$*\" >>calls\n[ \"$1\" != save ] || tar -cf \"$3\" -C layout .\n");

        Invocation done = vt("", "releases", "create");

        assertThat(Files.readAllLines(home.resolve("calls")))
                .anyMatch(call ->
                        call.matches("buildx build --load .* --platform=linux/arm64 --file=.*/Containerfile " + home))
                .anyMatch(call -> call.startsWith("rmi localhost/vt-build/acme/shop:vt-image-"));
        assertThat(done.err()).containsPattern("pushing 127.0.0.1:[0-9]+/acme/shop:build-[0-9a-f]{12}");
        assertThat(api.calls()).contains("POST /v2/acme/shop/blobs/uploads/");
    }

    @Test
    void withoutAWorkingBuilderTheErrorNamesEachOne() throws IOException {
        tool("docker", "exit 1\n");

        Invocation done = vt("", "releases", "create");

        assertThat(done.exit()).isEqualTo(1);
        assertThat(done.err())
                .contains("its daemon is not reachable; podman is not installed; buildah is not installed");
    }

    @Test
    void aFailedBuildShowsItsOutputAndCreatesNoRelease() throws IOException {
        tool("podman", "[ \"$1\" != version ] || exit 0\necho 'no such base image'\nexit 125\n");

        Invocation done = vt("", "releases", "create", "--json");

        assertThat(done.out()).isEmpty();
        assertThat(done.err()).contains("no such base image", "podman build failed with exit code 125");
        assertThat(api.calls()).noneMatch(call -> call.startsWith("POST"));
    }

    @Test
    void aPlanBuildsNothing() throws IOException {
        tool("docker", "touch called\n");
        api.on("GET " + RELEASES, Fixtures.page(Fixtures.releaseSummary(Fixtures.RELEASE_12, 12)));

        assertThat(vt("", "plan").err()).contains("it assumes the image of release v12");
        assertThat(home.resolve("called")).doesNotExist();
    }

    @Test
    void anotherRegistryGetsItsOwnLoginAndNeverTheVtToken() throws IOException {
        List<String> authorizations = new CopyOnWriteArrayList<>();
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        AtomicBoolean loginRequired = new AtomicBoolean();
        other.createContext("/", exchange -> {
            authorizations.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                if (loginRequired.get() && !exchange.getRequestHeaders().containsKey("Authorization")) {
                    exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"other\"");
                    exchange.sendResponseHeaders(401, -1);
                } else {
                    exchange.sendResponseHeaders(200, -1);
                }
            }
        });
        other.start();
        try {
            String repository = "127.0.0.1:" + other.getAddress().getPort() + "/team/shop";
            assertThat(vt("", "image", "push", "layout", repository + ":1").out())
                    .startsWith(repository + "@sha256:");
            assertThat(authorizations).isEmpty();
            loginRequired.set(true);
            assertThat(vt("pw\n", "image", "push", "layout", repository + ":1", "-u", "me", "--password-stdin")
                            .exit())
                    .isZero();
            assertThat(authorizations).containsOnly("Basic bWU6cHc=");
        } finally {
            other.stop(0);
        }
    }
}
