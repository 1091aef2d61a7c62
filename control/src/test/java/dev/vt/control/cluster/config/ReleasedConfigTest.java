package dev.vt.control.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each release has a fixture with every key of its cluster configuration and the key's default. */
class ReleasedConfigTest {
    @ParameterizedTest
    @ValueSource(strings = {"b118f669", "cbc874ef"})
    void everyReleasedKeyIsAccepted(String release) throws IOException {
        JsonNode released =
                Json.parse(Files.readAllBytes(Path.of("src/test/resources/released", release, "config.json")));

        assertThat(ConfigSchema.flat(released)).hasSizeGreaterThan(100);
        assertThat(ConfigSchema.read(released)).isInstanceOf(ConfigSchema.Reading.Valid.class);
    }
}
