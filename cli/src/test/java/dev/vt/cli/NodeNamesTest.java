package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a message of the server shows a node's name to a user who may read it. */
class NodeNamesTest {
    @TempDir
    Path home;

    private String error(boolean operator, String... words) throws IOException {
        try (StubApi api = new StubApi()) {
            api.on(
                    "GET " + GoldenCases.O + "/volumes",
                    409,
                    Fixtures.problem(409, "invalid_state", Fixtures.NODE + " is offline", ""));
            if (operator) {
                api.on("GET /v1/nodes", Fixtures.page(Fixtures.node("active")));
            }
            return Invocation.run(api.url(), home, "", List.of(words)).err();
        }
    }

    @Test
    void anOperatorSeesTheName() throws IOException {
        assertThat(error(true, "volumes", "list")).contains("error: n1 is offline");
    }

    @Test
    void otherUsersAndScriptsSeeTheId() throws IOException {
        assertThat(error(false, "volumes", "list")).contains(Fixtures.NODE + " is offline");
        assertThat(error(true, "volumes", "list", "--json")).contains(Fixtures.NODE + " is offline");
    }
}
