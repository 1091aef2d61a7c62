package dev.vt.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectFileTest {
    private static final Path ROOT = Path.of(System.getProperty("vt.root"));

    private static ProjectFile valid(byte[] file) {
        ProjectFile.Result result = ProjectFile.read(file);
        assertThat(result).isInstanceOf(ProjectFile.Result.Valid.class);
        return ((ProjectFile.Result.Valid) result).file();
    }

    private static Manifest manifest(byte[] file) {
        ManifestResult result = Manifests.read(file);
        assertThat(result).isInstanceOf(ManifestResult.Valid.class);
        return ((ManifestResult.Valid) result).manifest();
    }

    @Test
    void aWrittenFileReadsBackTheSameAndKeepsTheOrderOfApps() throws IOException {
        ProjectFile file = valid(Files.readAllBytes(ROOT.resolve("samples/project/vt-project.toml")));

        assertThat(valid(file.text().getBytes(UTF_8))).isEqualTo(file);
        assertThat(valid("schema_version = 'v1'\nproject.name = 'p'\n[apps.z]\n[apps.a]".getBytes(UTF_8))
                        .apps()
                        .keySet())
                .containsExactly("z", "a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "manifest/src/test/resources/accepted/everything.toml",
                "manifest/src/test/resources/accepted/shop.toml",
                "manifest/src/test/resources/accepted/smallest.toml",
                "samples/stock/web/vt.toml",
                "samples/stock/db/vt.toml",
                "samples/hello/vt.toml"
            })
    void aWrittenManifestReadsBackTheSame(String path) throws IOException {
        Manifest original = manifest(Files.readAllBytes(ROOT.resolve(path)));

        assertThat(Digests.ofJson(manifest(original.text().getBytes(UTF_8)).normalized()))
                .isEqualTo(Digests.ofJson(original.normalized()));
    }

    @Test
    void buildSettingsDoNotChangeTheHash() {
        String plain = "schema_version = 'v1'\nprocesses.web.resources.memory = '1Gi'\n";
        Manifest built = manifest((plain + "image.build = { context = 'web', args = { A = 'b' } }").getBytes(UTF_8));

        assertThat(built.build()).isEqualTo(new BuildSpec("web", null, null, Map.of("A", "b")));
        assertThat(built.hash()).isEqualTo(manifest(plain.getBytes(UTF_8)).hash());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    protectd = true                                          | protected
                    volume_data = { data = 'data.tar' }                      | no effect without a manifest
                    databases = { A = 'main', B = 'main' }                   | only once
                    secrets = ['TOKEN=value']                                | without a value
                    image = 'shop:1'                                         | no effect without a manifest
                    network_policies = [{ from = 'web/prod', port = 1 }]     | must name another environment
                    shared_secrets = { A = 'db/prod' }                       | does not declare that environment
                    egress = { mode = 'none', allow = ['192.0.2.0/24:443'] } | allow needs mode
                    routes = [{ process = 'web', port = 80 }]                | hostname is required
                    routes = [{ kind = 'http', hostname = 'a.example', process = 'web', port = 80, allow = ['office'] }] | CIDR block
                    routes = [{ kind = 'tcp_raw', listen_port = 81, process = 'web', port = 80, sticky = true }] | needs kind
                    """)
    void aMistakeIsReportedAtItsLine(String line, String expected) {
        String text = "schema_version = 'v1'\nproject.name = 'p'\n[apps.web.envs.prod]\n" + line;

        assertThat(ProjectFile.read(text.getBytes(UTF_8)))
                .isInstanceOfSatisfying(
                        ProjectFile.Result.Invalid.class,
                        invalid -> assertThat(invalid.errors())
                                .singleElement()
                                .satisfies(error -> assertThat(error.line()).isEqualTo(4))
                                .asString()
                                .contains(expected));
    }
}
