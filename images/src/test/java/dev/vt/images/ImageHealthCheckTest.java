package dev.vt.images;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ImageHealthCheckTest {
    @Test
    void durationsAreRoundedUpToSeconds() {
        assertThat(
                        read(
                                "{\"Test\":[\"CMD-SHELL\",\"curl -f localhost\"],\"Interval\":60000000000,\"Timeout\":1500000000,\"Retries\":5}"))
                .isEqualTo(new ImageHealthCheck(List.of("/bin/sh", "-c", "curl -f localhost"), 60, 2, 0, 5));
    }

    @Test
    void aCheckThatIsOffOrHasNoCommandIsAbsent() {
        for (String check : List.of("{\"Test\":[\"NONE\"]}", "{\"Test\":[\"CMD\"]}", "{\"Interval\":5}", "null", "7")) {
            assertThat(read(check)).as(check).isNull();
        }
    }

    private static @Nullable ImageHealthCheck read(String check) {
        return ImageConfig.ofOci(Json.parse("{\"config\":{\"Healthcheck\":" + check + "}}"))
                .healthCheck();
    }
}
