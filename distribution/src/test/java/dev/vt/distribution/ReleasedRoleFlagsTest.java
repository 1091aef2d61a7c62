package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.distribution.command.RoleCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the roles still accept every released command line. The commands are parsed, not run. */
class ReleasedRoleFlagsTest {
    private static final String FIXTURE = "distribution/src/test/resources/released/role-flags.txt";

    static Stream<String> released() throws IOException {
        return Files.readString(Path.of(System.getProperty("vt.root"), FIXTURE))
                .replaceAll("\\\\\n +", "")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"));
    }

    @ParameterizedTest
    @MethodSource("released")
    void aReleasedCommandLineIsAccepted(String line) {
        assertAccepted(List.of(line.split(" ")));
    }

    @ParameterizedTest
    @MethodSource("released")
    void valuesMayFollowAnEqualsSign(String line) {
        assertAccepted(
                List.of(line.replaceAll("(?<= )(--[a-z-]+|-n) (?!--)", "$1=").split(" ")));
    }

    @Test
    void theCommandsThatDevStartsAreAccepted() {
        DevOptions dev = new DevOptions(Path.of("/d"), Path.of("/r"), 8440, 8441, "container", Path.of("/k"), "::1", 3);
        assertAccepted(dev.serverCommand(1));
        assertAccepted(dev.joinCommand(2, Path.of("/t")));
        assertAccepted(dev.agentCommand());
        assertAccepted(dev.edgeCommand());
    }

    private static void assertAccepted(List<String> words) {
        Role role = Role.of(words.getFirst()).orElseThrow();
        RoleCommandLine.Parsed parsed = RoleCommandLine.parse(role.command(), words.subList(1, words.size()));
        assertThat(parsed.problems()).as("%s", words).isEmpty();
        assertThat(parsed.helpRequested()).as("%s", words).isFalse();
    }
}
