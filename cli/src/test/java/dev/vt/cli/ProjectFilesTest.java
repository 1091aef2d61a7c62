package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.vt.images.ImageConfig;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.layout.LayoutWriter;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Launches and deploys a Compose file that mounts a project directory, with a registry in memory. */
class ProjectFilesTest {
    private static final String APP = GoldenCases.O + "/apps/" + Fixtures.APP;

    @TempDir
    Path home;

    /** By digest and by tag. */
    private final Map<String, byte[]> stored = new ConcurrentHashMap<>();

    private void registry(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            byte[] sent = exchange.getRequestBody().readAllBytes();
            byte[] found = stored.get(name);
            exchange.getResponseHeaders().set("Content-Type", MediaTypes.OCI_MANIFEST);
            if (exchange.getRequestMethod().startsWith("P")) {
                stored.put(name, sent);
                stored.put(OciDigest.of(sent).toString(), sent);
                exchange.getResponseHeaders().set("Location", "upload");
                exchange.sendResponseHeaders(201, -1);
            } else if (found == null || exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(found == null && !name.isEmpty() ? 404 : 200, -1);
            } else {
                exchange.sendResponseHeaders(200, found.length);
                exchange.getResponseBody().write(found);
            }
        }
    }

    private String vt(StubApi api, int exit, String command) {
        Invocation done = Invocation.run(api.url(), home, "", List.of(command.split(" ")));
        assertThat(done.exit()).as(done.err()).isEqualTo(exit);
        return done.out() + done.err();
    }

    @Test
    void launchStopsOnALossAndDeployPushesOnlyChangedFiles() throws IOException {
        try (StubApi api = DeployGoldens.deployed(DeployGoldens.deployable(new StubApi()))) {
            api.on("GET " + APP + "/releases", Fixtures.page())
                    .on(
                            "POST " + APP + "/inspect-image",
                            "{\"image_digest\":\"sha256:ab\",\"exposed_ports\":[],\"volumes\":[]}")
                    .on("GET /v1/capabilities", """
                            {"version": "1", "api": "v1", "features": [], "schemas": [], "limits": {}, "architectures": ["amd64"]}""")
                    .serve("/v2", this::registry);
            String image = api.url().replace("http://", "") + "/acme/base:1";
            new LayoutWriter()
                    .directory("/www", 0755)
                    .write(
                            home.resolve("layout"),
                            ImageConfig.ofOci(Json.object().put("os", "linux").put("architecture", "amd64")));
            vt(api, 0, "image push layout " + image);
            Path page = Files.writeString(
                    Files.createDirectory(home.resolve("site")).resolve("index.html"), "one");
            Files.writeString(
                    home.resolve("compose.yaml"),
                    "services: {web: {image: '" + image
                            + "', ports: ['127.0.0.1:80:80'], init: true, pid: host, volumes: ['./site:/www']}}");
            String launch = "launch --name shop --project web --hostname shop.example.com --publish web:80 --yes";

            assertThat(vt(api, 2, launch)).contains("--accept services.web.pid");
            assertThat(api.calls()).noneMatch(call -> call.startsWith("POST"));
            assertThat(vt(api, 0, launch + " --accept services.web.pid"))
                    .contains("https://shop.example.com to web:80", "512Mi in all", "harmless  2 more")
                    .doesNotContain("web.init");
            assertThat(vt(api, 0, "deploy")).contains("adding the project files of web");
            assertThat(vt(api, 0, "deploy")).doesNotContain("adding the project files");
            Files.writeString(page, "two");
            assertThat(vt(api, 0, "plan")).contains("a deploy creates the image of process web");
            vt(api, 0, "deploy");

            assertThat(api.calls().stream()
                            .filter(call -> call.startsWith("POST " + APP + "/releases"))
                            .distinct())
                    .hasSize(2)
                    .allMatch(call -> call.contains("/acme/shop:files-") && !call.contains("source ="));
        }
    }
}
