package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code vt dashboard} passes its link to a browser. */
class DashboardTest {
    @TempDir
    Path home;

    private Invocation dashboard(String browser, String... arguments) throws IOException {
        try (StubApi api = new StubApi()) {
            ConsoleGoldens.signInLink(api);
            return Invocation.run(api.url(), home, "", List.of(arguments), Map.of("BROWSER", browser));
        }
    }

    @Test
    void theBrowserGetsAPrivateFileInsteadOfTheCode() throws IOException, InterruptedException {
        Path browser = Files.writeString(
                home.resolve("browser"), "#!/bin/sh\nprintf %s \"$*\" > \"$0.tmp\" && mv \"$0.tmp\" \"$0.args\"\n");
        Files.setPosixFilePermissions(browser, PosixFilePermissions.fromString("rwx------"));

        assertThat(dashboard(browser.toString(), "dashboard").exit()).isZero();

        String arguments = awaitFile(home.resolve("browser.args"));
        assertThat(arguments).startsWith("file:").doesNotContain(ConsoleGoldens.CODE);
        Path page = Path.of(URI.create(arguments));
        assertThat(page).content().contains("/signin#" + ConsoleGoldens.CODE);
        assertThat(Files.getPosixFilePermissions(page)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aMissingBrowserIsOnlyAWarningAndNoOpenDoesNotTryIt() throws IOException {
        String missing = home.resolve("missing").toString();

        Invocation opened = dashboard(missing, "dashboard");

        assertThat(opened.exit()).isZero();
        assertThat(opened.out()).contains(ConsoleGoldens.CODE);
        assertThat(opened.err()).contains("could not open a browser");
        assertThat(dashboard(missing, "dashboard", "--no-open").err()).doesNotContain("browser");
    }

    private static String awaitFile(Path file) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (!Files.exists(file) && System.nanoTime() < deadline) {
            Thread.sleep(20);
        }
        return Files.readString(file);
    }
}
