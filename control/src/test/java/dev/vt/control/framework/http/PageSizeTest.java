package dev.vt.control.framework.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PageSizeTest {
    @Test
    void theConfiguredPageSizeShortensALargerRequest() {
        assertThat(limitOf("200", 60)).isEqualTo(60);
        assertThat(limitOf("10", 60)).isEqualTo(10);
    }

    private static int limitOf(String requested, int configured) {
        return PageRequest.of("/v1/orgs", Map.of("limit", List.of(requested)), configured)
                .limit();
    }
}
