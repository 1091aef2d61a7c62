package dev.vt.cli.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BrowserProgramTest {
    private static String command(String os, Map<String, String> env) {
        return BrowserProgram.find(env, os)
                .map(program -> String.join(" ", program.opening(Path.of("/home/a b/x.html"))))
                .orElse("");
    }

    @Test
    void eachSystemHasItsOwnOpener() {
        assertThat(command("Linux", Map.of("DISPLAY", ":0"))).isEqualTo("xdg-open file:///home/a%20b/x.html");
        assertThat(command("Mac OS X", Map.of())).isEqualTo("open file:///home/a%20b/x.html");
        assertThat(command("Linux", Map.of("DISPLAY", ":0", "WSL_DISTRO_NAME", "Debian")))
                .isEqualTo("rundll32.exe url.dll,FileProtocolHandler file://wsl.localhost/Debian/home/a%20b/x.html");
        assertThat(command("Linux", Map.of("BROWSER", "lynx", "WSL_DISTRO_NAME", "Debian")))
                .isEqualTo("lynx file:///home/a%20b/x.html");
    }

    @Test
    void aRemoteShellOpensNothing() {
        assertThat(command("Linux", Map.of())).isEmpty();
        assertThat(command("Mac OS X", Map.of("SSH_CONNECTION", "::1 1 ::1 22")))
                .isEmpty();
    }
}
