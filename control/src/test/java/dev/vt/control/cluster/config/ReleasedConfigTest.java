package dev.vt.control.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ReleasedConfigTest {
    /** Every key of the cluster configuration at commit b118f669, with its default. */
    private static final Path RELEASED = Path.of("src/test/resources/released/config.json");

    @Test
    void everyReleasedKeyIsAccepted() throws IOException {
        JsonNode released = Json.parse(Files.readAllBytes(RELEASED));

        assertThat(ConfigSchema.flat(released)).hasSizeGreaterThan(100);
        assertThat(ConfigSchema.read(released)).isInstanceOf(ConfigSchema.Reading.Valid.class);
    }
}
