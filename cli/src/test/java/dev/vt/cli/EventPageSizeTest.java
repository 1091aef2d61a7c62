package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventPageSizeTest {
    private static final String EVENTS = "GET /v1/orgs/" + Fixtures.ORG + "/events";
    private static final String TOO_LARGE = Fixtures.problem(
            400,
            "invalid_argument",
            "limit must be from 1 to 100",
            "",
            "{\"errors\":[{\"code\":\"invalid\",\"message\":\"must be from 1 to 100\",\"path\":\"limit\"}]}",
            "");

    @Test
    void eventsAreReadInSmallPagesIfTheServerRefusesLargeOnes(@TempDir Path home) throws IOException {
        try (StubApi api = new StubApi()) {
            api.on(EVENTS, 400, TOO_LARGE).then(EVENTS, 200, "{\"items\":[],\"next_after_event_id\":7}");

            Invocation done = Invocation.run(api.url(), home, "", List.of("events", "query"));

            assertThat(done.exit()).as(done.err()).isZero();
            assertThat(api.calls().getLast()).contains("limit=100&");
        }
    }
}
