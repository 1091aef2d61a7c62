package dev.vt.cli.launch.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.cli.error.CliException;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Converts the files in src/test/convert. {@code -Dvt.golden.write=true} rewrites the expected results. */
class ConversionTest {
    private static final Path SAMPLES = Path.of(System.getProperty("vt.root"), "cli/src/test/convert");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "fly.toml,,fly",
        "fly-services.toml,,fly-services",
        "compose.yaml,,compose",
        "compose.yaml,db,compose-db"
    })
    void aSampleBecomesAValidManifestAndAListOfWhatWasSkipped(String file, String service, String name)
            throws IOException {
        Conversion conversion = convert(SAMPLES.resolve(file), service);
        String manifest = manifest(conversion);
        String result = manifest + "\n-- skipped\n" + String.join("\n", conversion.skipped()) + "\n-- secrets "
                + conversion.secretValues().keySet() + ", to set " + conversion.missingSecrets() + "\n";
        Path expected = SAMPLES.resolve(name + ".expected.txt");
        if (Boolean.getBoolean("vt.golden.write")) {
            Files.writeString(expected, result);
        }

        assertThat(Manifests.read(manifest.getBytes(StandardCharsets.UTF_8))).isInstanceOf(ManifestResult.Valid.class);
        assertThat(result).isEqualTo(Files.readString(expected)).doesNotContain("canary");
    }

    @ParameterizedTest
    @CsvSource({"fly.toml", "compose.yaml"})
    void aFileFromWindowsGivesTheSameManifest(String file) throws IOException {
        String text = "\uFEFF" + Files.readString(SAMPLES.resolve(file)).replace("\n", "\r\n");

        assertThat(manifest(convert(file, text))).isEqualTo(manifest(convert(SAMPLES.resolve(file), null)));
    }

    @Test
    void aPortOnLoopbackGetsNoRoute() throws IOException {
        Conversion conversion =
                convert("compose.yaml", "services:\n  admin:\n    image: a:1\n    ports: ['127.0.0.1:8080:8080']\n");

        assertThat(manifest(conversion)).contains("internal = 8080").doesNotContain("[[routes]]");
    }

    @Test
    void aSyntaxErrorNamesTheLineAndDoesNotQuoteIt() {
        assertThatThrownBy(() -> convert("compose.yaml", "services:\n  web:\n    image: a: canary\n"))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("compose.yaml:3")
                .hasMessageNotContaining("canary");
    }

    private Conversion convert(String file, String text) throws IOException {
        return convert(Files.writeString(directory.resolve(file), text), null);
    }

    private static Conversion convert(Path file, @Nullable String service) throws IOException {
        return SourceFile.convert(
                file,
                String.valueOf(file.getFileName()),
                new SourceFile.Options(file.resolveSibling(""), service, null, null, _ -> ImageFacts.NONE));
    }

    private static String manifest(Conversion conversion) {
        return conversion.manifest(
                conversion.appName().orElse("app"),
                "default",
                conversion.image().orElse(null),
                "shop.example.com");
    }
}
