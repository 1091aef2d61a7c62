package dev.vt.simulation.team.action;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.simulation.team.lab.Installation;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CoverageTest {
    @Test
    void eachMutatingOperationTakesPartOrIsListedWithAReason() throws IOException {
        List<String> listed = new ArrayList<>();
        try (InputStream in = CoverageTest.class.getResourceAsStream("/team-omitted.txt")) {
            for (String paragraph : new String(in.readAllBytes(), UTF_8).split("\n\n")) {
                assertThat(paragraph).as("a reason precedes its operations").startsWith("# ");
                paragraph
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .forEach(line -> listed.addAll(List.of(line.split(" "))));
            }
        }
        Set<String> actions = Action.all().stream().map(Action::operation).collect(Collectors.toSet());
        assertThat(Installation.ENDPOINTS.stream()
                        .filter(endpoint -> endpoint.method() != HttpMethod.GET)
                        .map(Endpoint::operation)
                        .filter(operation -> !actions.contains(operation)))
                .as("operations without an action; add one, or a reason to team-omitted.txt")
                .containsExactlyInAnyOrderElementsOf(listed);
    }
}
