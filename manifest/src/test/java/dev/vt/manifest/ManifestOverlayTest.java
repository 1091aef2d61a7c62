package dev.vt.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ManifestOverlayTest {
    private static final String HEAD = "schema_version = \"v1\"\n[compose]\nfile = \"compose.yaml\"\n";
    private static final String CONVERTED = """
            schema_version = "v1"
            volumes = [{ name = "data", size = "10Gi" }]
            routes = [{ kind = "http", hostname = "a.example.com", process = "web", port = 80 }]
            [processes.web]
            resources = { memory = "512Mi", cpu = 2 }
            ports = [{ internal = 80 }]
            health.port = 80
            [processes.db]
            image = "postgres:17"
            resources.memory = "512Mi"
            mounts = [{ volume = "data", path = "/data" }]
            secrets.only = ["PASSWORD"]
            """;

    private static ManifestOverlay overlay(String tables) {
        return ManifestOverlay.read((HEAD + tables).getBytes(UTF_8)).orElseThrow();
    }

    private static ManifestOverlay.Merged merge(String tables) {
        return overlay(tables).apply(CONVERTED, List.of("PASSWORD", "TOKEN"), List.of("MAIL"));
    }

    @Test
    void tablesMergeByKeyAndArraysByIdentity() {
        ManifestOverlay.Merged merged = merge("""
                [processes.web.resources]
                memory = "1Gi"
                [processes.db.secrets]
                only = ["EXTRA"]
                [[volumes]]
                name = "data"
                size = "50Gi"
                [[routes]]
                kind = "http"
                hostname = "b.example.com"
                process = "web"
                port = 80
                """);

        assertThat(merged.findings()).isEmpty();
        assertThat(merged.text())
                .contains("memory = \"1Gi\"", "cpu = 2", "50Gi", "a.example.com", "b.example.com")
                .contains("only = [\"MAIL\", \"PASSWORD\", \"TOKEN\"]", "only = [\"PASSWORD\", \"EXTRA\"]")
                .doesNotContain("10Gi", "compose");
    }

    @Test
    void theSettingsOfARemovedServiceStartNoProcess() {
        ManifestOverlay.Merged merged = merge("""
                [processes.old]
                resources.memory = "1Gi"
                [processes.report]
                resources.memory = "1Gi"
                args = ["report"]
                """);

        assertThat(merged.ignored()).containsExactly("old");
        assertThat(merged.text()).contains("processes.report").doesNotContain("processes.old");
    }

    @Test
    void errorsHaveTheirLineInTheManifest() {
        assertThat(overlay("hostnam = \"a\"\n").errors())
                .extracting(Finding::nearest)
                .containsExactly("hostname");
        assertThat(merge("[processes.web.resources]\nmemroy = \"1Gi\"\n").findings())
                .extracting(Finding::line)
                .containsExactly(5);
    }

    @Test
    void anEditKeepsComments() {
        ManifestEdit edit = new ManifestEdit("# first\n[a]\nb = 1 # second\n");

        edit.set(List.of("a", "b"), 2);
        edit.set(List.of("a", "./c"), "d");

        assertThat(edit.text()).isEqualTo("# first\n[a]\nb = 2 # second\n\"./c\" = \"d\"\n");
    }
}
