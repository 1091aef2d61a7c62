package dev.vt.control.apps.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import dev.vt.scheduler.GroupSpecHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** If one of these hashes changes, an upgrade restarts running apps. The expected files are never regenerated. */
class ReleasedManifestsTest {
    private static final Path RELEASED = Path.of(System.getProperty("vt.root"), "control/src/test/resources/released");

    @ParameterizedTest
    @CsvSource({"cbc874ef, everything", "cbc874ef, shop", "cbc874ef, smallest", "cbc874ef, tasks", "6be5845c, stack"})
    void aManifestKeepsItsHashesWhenParsedAndWhenStored(String version, String name) throws IOException {
        Path directory = RELEASED.resolve(version + "/manifests");
        byte[] toml = Files.readAllBytes(directory.resolve(name + ".toml"));
        Manifest parsed = ((ManifestResult.Valid) Manifests.read(toml)).manifest();
        Manifest stored = Manifest.ofNormalized(Json.parse(Json.bytes(parsed.normalized())));

        assertHashes(parsed, directory.resolve(name + ".hashes"));
        assertHashes(stored, directory.resolve(name + ".hashes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"b118f669", "cbc874ef", "6be5845c"})
    void aStoredReleaseKeepsItsHashes(String version) throws IOException {
        JsonNode payload = Files.readAllLines(RELEASED.resolve(version + "/events.jsonl")).stream()
                .filter(line -> line.contains("release/release.created@1.json"))
                .map(line -> Json.parse(line).path("payload"))
                .findFirst()
                .orElseThrow();
        Manifest manifest = Manifest.ofNormalized(payload.path("manifest"));

        assertThat(manifest.hash()).isEqualTo(payload.path("manifest_hash").asText());
        assertHashes(manifest, RELEASED.resolve(version + "/release.hashes"));
    }

    private static void assertHashes(Manifest manifest, Path expected) throws IOException {
        List<String> lines = new ArrayList<>(List.of("manifest " + manifest.hash()));
        for (String environment : List.of("prod", "staging")) {
            EffectiveManifest effective = manifest.effective(environment);
            lines.add(environment + " " + effective.hash());
            effective
                    .processes()
                    .forEach((name, process) -> lines.add(environment + "/" + name + " "
                            + GroupSpecHash.compute(
                                    "rel_1", process.settings().groupDocument(), List.of(), null, null, null)));
        }
        assertThat(lines).isEqualTo(Files.readAllLines(expected));
    }
}
