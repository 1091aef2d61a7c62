package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.distribution.command.RoleCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the roles still accept every released command line. The commands are parsed, not run. */
class ReleasedRoleFlagsTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path tls;

    /** {@code vt setup} reads the certificate while it validates its flags. */
    @BeforeAll
    static void createCertificate() throws IOException, InterruptedException {
        String command =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem"
                        + " -subj /CN=vt.example.com -addext subjectAltName=DNS:vt.example.com";
        Process openssl = new ProcessBuilder(command.split(" "))
                .directory(tls.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(openssl.waitFor()).isZero();
    }

    static List<String> released() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String release : ReleasedInterfacesTest.releases()) {
            Path directory = ReleasedInterfacesTest.fixtures(release);
            Files.readString(directory.resolve("role-flags.txt"))
                    .replaceAll("\\\\\n +", "")
                    .replace("@DIR", directory.toString())
                    .replace("@CERT", tls.resolve("cert.pem").toString())
                    .replace("@KEY", tls.resolve("key.pem").toString())
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(lines::add);
        }
        return lines;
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
