package dev.vt.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class PreviewManifestTest {
    private static final String BRANCH = """
            schema_version = "v1"
            [processes.web]
            resources.memory = "1Gi"
            scaling = { min = 3, max = 9 }
            ports = [{ internal = 8080 }]
            [processes.report]
            resources.memory = "64Mi"
            schedule = "0 3 * * *"
            [environments.preview.processes.web]
            resources.memory = "128Mi"
            [environments.pr-1.processes.web]
            resources.memory = "64Gi"
            """;

    private static Manifest read(String text) {
        ManifestResult result = Manifests.read(text.getBytes(UTF_8));
        assertThat(result).isInstanceOf(ManifestResult.Valid.class);
        return ((ManifestResult.Valid) result).manifest();
    }

    private static Optional<PreviewManifest.Derived> derive(String text) {
        return new PreviewManifest("pr-1", "pr.example.com", 300).derive(read(text));
    }

    @Test
    void aPreviewHasOneSleepingReplicaNoScheduleAndOnlyTheOverridesOfTheTemplate() {
        Manifest manifest = derive(BRANCH).orElseThrow().manifest();
        ProcessSpec web = manifest.effective("pr-1").process("web").orElseThrow();
        ProcessSpec report = manifest.effective("pr-1").process("report").orElseThrow();
        assertThat(web.resources().memoryBytes()).isEqualTo(128L << 20);
        assertThat(web.scaling().clamp(5)).isEqualTo(1);
        assertThat(web.sleepAfterSeconds()).isEqualTo(300);
        assertThat(report.schedule()).isNull();
        assertThat(report.scaling().min()).isZero();
        assertThat(read(manifest.text()).hash()).isEqualTo(manifest.hash());
    }

    @Test
    void onlyTheHttpRoutesOfOneHostnameRemain() {
        PreviewManifest.Derived derived = derive(BRANCH + """
                [environments.prod]
                routes = [
                  { kind = "http", hostname = "a.example.com", listen_port = 8443, process = "web", port = 8080, redirect_from = ["www.example.com"] },
                  { kind = "http", hostname = "a.example.com", listen_port = 8443, process = "web", port = 8080, path_prefix = "/api" },
                  { kind = "http", hostname = "b.example.com", process = "web", port = 8080 },
                  { kind = "tcp_raw", listen_port = 9000, process = "web", port = 8080 },
                ]
                """).orElseThrow();
        assertThat(derived.url()).isEqualTo("https://pr.example.com:8443");
        assertThat(derived.manifest().effective("pr-1").routes())
                .hasSize(2)
                .allMatch(route -> "pr.example.com".equals(route.hostname()) && route.redirectFrom() == null);
    }

    @Test
    void aPortIsNotGuessed() {
        assertThat(derive(BRANCH.replace("web", "api"))).isEmpty();
    }
}
