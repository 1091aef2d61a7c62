package dev.vt.cli.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import dev.vt.manifest.dotenv.Dotenv;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class ComposeProjectTest {
    private static final String MANIFEST = """
            schema_version = "v1"
            [processes.web]
            resources.memory = "256Mi"
            depends_on = ["migrate"]
            ports = [{ internal = 8080 }]
            vars = { PRICE = "$5", NO = "no" }
            secrets = { env = true, only = ["URL=DATABASE_URL"] }
            files = [{ path = "/etc/shop.ini", content = "a = 1" }]
            [processes.migrate]
            resources.memory = "128Mi"
            args = ["migrate"]
            restart.policy = "never"
            secrets.only = []
            [processes.report]
            resources.memory = "128Mi"
            schedule = "@daily"
            secrets.only = []
            """;

    private static ComposeProject compose(Optional<Map<String, byte[]>> secrets) {
        return compose(MANIFEST, secrets);
    }

    private static ComposeProject compose(String manifest, Optional<Map<String, byte[]>> secrets) {
        return new ComposeProject(new ComposeProject.Input(
                ((ManifestResult.Valid) Manifests.read(manifest.getBytes(UTF_8))).manifest(),
                "prod",
                Map.of("web", "localhost/shop:1", "migrate", "localhost/shop:1", "report", "localhost/shop:1"),
                Map.of("web", 2),
                List.of(),
                List.of(new ComposeProject.Mount("data", "web", "/data", false, true)),
                List.of("DATABASE_URL", "OTHER"),
                secrets));
    }

    private static String text(ComposeProject compose, String file) {
        return new String(
                Objects.requireNonNull(compose.files().get(file), file).content(), UTF_8);
    }

    private static JsonNode services(ComposeProject compose, String file) {
        return Json.toTree(new Load(LoadSettings.builder().build()).loadFromString(text(compose, file)))
                .path("services");
    }

    @Test
    void processesBecomeServicesAndOmissionsAreNamed() {
        ComposeProject compose = compose(Optional.empty());
        JsonNode web = services(compose, "compose.yaml").path("web");

        assertThat(web.at("/depends_on/migrate/condition").asText()).isEqualTo("service_completed_successfully");
        assertThat(web.at("/deploy/replicas").asInt()).isEqualTo(2);
        assertThat(web.findValuesAsText("source")).containsExactly("./volumes/data", "./files/web/etc/shop.ini");
        assertThat(text(compose, "files/web/etc/shop.ini")).isEqualTo("a = 1");
        assertThat(text(compose, "compose.yaml"))
                .contains(
                        "PORT: \"8080\"",
                        "PRICE: \"$$5\"",
                        "\"NO\": \"no\"",
                        "URL: \"${DATABASE_URL:?",
                        "-xpf volumes/data.tar");
        assertThat(compose.omissions()).singleElement().asString().contains("docker compose run --rm report");
    }

    @Test
    void aProcessReceivesOnlyItsSecretsAndTheirTextIsExact() {
        String value = "p\"a\\s$s\n\t\u007f\u2028é😀: #";
        ComposeProject compose =
                compose(Optional.of(Map.of("DATABASE_URL", value.getBytes(UTF_8), "OTHER", "canary".getBytes(UTF_8))));

        assertThat(services(compose, "compose.override.yaml")
                        .at("/web/environment/URL")
                        .asText())
                .isEqualTo(value.replace("$", "$$"));
        assertThat(text(compose, "compose.yaml")).doesNotContain("URL");
        assertThat(compose.files().keySet())
                .noneMatch(file -> text(compose, file).contains("canary"));
    }

    @Test
    void aReferenceNeverReachesAContainerAsText() throws Exception {
        String manifest = MANIFEST.replace(
                "a = 1\" }]", "a = ${secret:URL}\" }]\nargs = ['$1=${secret:URL}']\nsubstitute_secrets = true");
        String value = "c'a\"n\\a${r}y\n";
        ComposeProject without = compose(manifest, Optional.empty());
        ComposeProject with = compose(manifest, Optional.of(Map.of("DATABASE_URL", value.getBytes(UTF_8))));

        assertThat(text(without, "compose.yaml")).contains("[\"$$1=${DATABASE_URL:?", "source: \"${WEB_FILE_1:?");
        assertThat(without.files()).doesNotContainKeys(".env", "files/web/etc/shop.ini");
        assertThat(text(with, "compose.yaml"))
                .contains("[\"$$1=${DATABASE_URL:?")
                .doesNotContain("c'a");
        assertThat(Dotenv.parse(text(with, ".env").getBytes(UTF_8)).values()).isEqualTo(Map.of("DATABASE_URL", value));
        assertThat(with.files().get(".env"))
                .extracting(ComposeProject.Output::mode)
                .isEqualTo(ComposeProject.PRIVATE);
        assertThat(text(with, "files/web/etc/shop.ini")).isEqualTo("a = " + value);
    }
}
