package dev.vt.control.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.membership.FeatureLevels;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.EventSchemas;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the event samples of each release are still among the golden files, unchanged. {@code EventSamplesTest} validates
 * every golden file and replays it into every view, but {@code -Dvt.golden.write=true} can rewrite those files; nothing rewrites these
 * fixtures.
 */
class ReleasedEventsTest {
    private static final Path RESOURCES = Path.of("src/test/resources");

    @RegisterExtension
    static final TestServer server = TestServer.still();

    @ParameterizedTest
    @CsvSource({"b118f669, 183", "cbc874ef, 283", "6be5845c, 383"})
    void everyReleasedSampleIsStillReplayed(String release, int count) throws IOException {
        List<JsonNode> released = samples(release);

        assertThat(released).hasSize(count);
        for (JsonNode event : released) {
            Path golden = RESOURCES
                    .resolve("golden/event")
                    .resolve(event.get("sample").asText());
            assertThat(Json.parse(Files.readAllBytes(golden)))
                    .as(golden.toString())
                    .isEqualTo(event.get("payload"));
        }
    }

    /** Any other event would halt a server of the release, and a missing one would disable a feature during an upgrade. */
    @ParameterizedTest
    @CsvSource({"b118f669, 3", "cbc874ef, 4", "6be5845c, 5"})
    void theFeatureLevelOfAReleaseAllowsExactlyItsEvents(String release, int level) throws IOException {
        EventSchemas schemas = server.control().eventSchemas();
        Set<String> allowed = new TreeSet<>();
        schemas.catalogue()
                .forEach((type, versions) -> versions.keySet().stream()
                        .filter(version -> schemas.level(type, version) <= level)
                        .forEach(version -> allowed.add(type + "@" + version)));

        assertThat(level).isLessThan(FeatureLevels.SUPPORTED);
        assertThat(allowed)
                .containsExactlyInAnyOrderElementsOf(samples(release).stream()
                        .map(event -> event.get("sample").asText().replaceFirst(".*/(.*@[0-9]+).*", "$1"))
                        .collect(Collectors.toSet()));
    }

    private static List<JsonNode> samples(String release) throws IOException {
        return Files.readAllLines(RESOURCES.resolve("released").resolve(release).resolve("events.jsonl")).stream()
                .map(Json::parse)
                .toList();
    }
}
