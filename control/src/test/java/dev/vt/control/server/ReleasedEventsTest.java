package dev.vt.control.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that the event samples of commit b118f669 are still among the golden files, unchanged. {@code EventSamplesTest} validates
 * every golden file and replays it into every view, but {@code -Dvt.golden.write=true} can rewrite those files; nothing rewrites this
 * fixture.
 */
class ReleasedEventsTest {
    private static final Path RESOURCES = Path.of("src/test/resources");

    @Test
    void everyReleasedSampleIsStillReplayed() throws IOException {
        List<String> released = Files.readAllLines(RESOURCES.resolve("released/events.jsonl"));

        assertThat(released).hasSize(183);
        for (String line : released) {
            JsonNode event = Json.parse(line);
            Path golden = RESOURCES
                    .resolve("golden/event")
                    .resolve(event.get("sample").asText());
            assertThat(Json.parse(Files.readAllBytes(golden)))
                    .as(golden.toString())
                    .isEqualTo(event.get("payload"));
        }
    }
}
