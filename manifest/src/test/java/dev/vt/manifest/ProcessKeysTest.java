package dev.vt.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keys that describe how an image is run: arguments, secrets, the stop signal, tasks and HTTP routes. */
class ProcessKeysTest {
    private static final String WEB = """
            schema_version = "v1"
            [processes.web]
            resources.memory = "128Mi"
            ports = [{ internal = 80 }]
            """;

    private static ProcessSpec web(String more) {
        return Fixtures.valid(WEB + more).effective("prod").process("web").orElseThrow();
    }

    @Test
    void placementScalingAndRolloutAreNotInTheGroupDocument() {
        String base = "schema_version = 'v1'\n[processes.web]\nresources.memory = '64Mi'\n";
        List<String> documents = Stream.of(
                        "", "placement.spread_by = 'rack'\nscaling.min = 3\ndeploy.max_surge = 2", "vars.A = '1'")
                .map(keys -> Fixtures.valid(base + keys)
                        .effective("prod")
                        .process("web")
                        .orElseThrow())
                .map(process -> process.settings().groupDocument().toString())
                .toList();
        assertThat(documents.getFirst()).isEqualTo(documents.get(1)).isNotEqualTo(documents.get(2));
    }

    @Test
    void emptyArgsDifferFromNone() {
        assertThat(web("").args()).isNull();
        assertThat(web("args = []").args()).isEmpty();
        assertThat(web("args = ['-c', '']").args()).containsExactly("-c", "");
    }

    @Test
    void secretsAreOnlyInTheFileUnlessRequested() {
        assertThat(web("")).matches(process -> !process.secretsEnv() && !process.secretsFiles());
        assertThat(web("secrets.env = true")).matches(process -> process.secretsEnv() && !process.secretsFiles());
        assertThat(web("secrets.files = true")).matches(process -> !process.secretsEnv() && process.secretsFiles());
    }

    @Test
    void variableNamesOfCommonImagesAreAccepted() {
        assertThat(web("vars = { http_proxy = 'a', database__client = 'b', 'discovery.type' = 'c' }")
                        .vars())
                .containsOnlyKeys("http_proxy", "database__client", "discovery.type");
    }

    @Test
    void anExplicitSignalWinsOverTheImageAndTermKeepsItsHash() {
        assertThat(web("").stopSignalFromImage()).isTrue();
        assertThat(web("stop.signal = 'INT'").stopSignalFromImage()).isFalse();
        assertThat(web("stop.signal = 'TERM'").stopSignalFromImage()).isFalse();
        assertThat(Fixtures.valid(WEB + "stop.signal = 'TERM'").hash())
                .isEqualTo(Fixtures.valid(WEB).hash());
    }

    @Test
    void anEnvironmentCanTurnTheReleaseCommandOff() {
        Manifest manifest = Fixtures.valid(WEB + """
                [deploy]
                release_command = ["migrate"]
                [environments.preview.deploy]
                release_command = []
                """);
        assertThat(manifest.effective("prod").releaseCommand())
                .isEqualTo(new ReleaseCommand(List.of("migrate"), "web", 600));
        assertThat(manifest.effective("preview").releaseCommand()).isNull();
    }

    @Test
    void httpRoutesShareAHostnameByPrefix() {
        Manifest manifest = Fixtures.valid(WEB + """
                [[routes]]
                kind = "http"
                hostname = "shop.example.com"
                path_prefix = "/api/"
                process = "web"
                port = 80
                [[routes]]
                kind = "http"
                hostname = "shop.example.com"
                path_prefix = "/"
                process = "web"
                port = 80
                """);
        assertThat(manifest.effective("prod").routes())
                .extracting(EffectiveManifest.RouteSpec::pathPrefix)
                .containsExactly(null, "/api");
    }

    @Test
    void sleepAfterIsADurationThatAnEnvironmentCanTurnOff() {
        Manifest manifest = Fixtures.valid(WEB + """
                sleep_after = "5m"
                [environments.prod.processes.web]
                sleep_after = 0
                """);

        assertThat(Stream.of("staging", "prod")
                        .map(env -> manifest.effective(env)
                                .process("web")
                                .orElseThrow()
                                .sleepAfterSeconds()))
                .containsExactly(300, 0);
    }

    @Test
    void anImageReplacesTheLocalSourcesOfAProcess() {
        Manifest manifest = Fixtures.valid(WEB + "build.context = 'web'\ncopy = [{ source = 'site', path = '/www' }]");

        Manifest sent = Fixtures.valid(LocalSources.of(manifest)
                .getFirst()
                .replaceIn(manifest, "shop:files")
                .text());

        assertThat(LocalSources.of(sent)).isEmpty();
        assertThat(sent.effective("prod").process("web").orElseThrow())
                .matches(process -> "shop:files".equals(process.image())
                        && process.settings().hasAliasesOrCopies());
    }
}
