package dev.vt.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaunchManifestTest {
    private static final Starters.Starter WEB = Starters.find("web");

    @Test
    void aWebAppWithAHostnameGetsAnHttpRouteToThePortOfItsImage() {
        assertThat(WEB.manifest(
                        new Starters.Values("shop", "web", "nginx:1", WEB.port(List.of(80, 443)), "shop.example.com")))
                .contains(
                        "internal = 80\n",
                        "kind = \"http\"\nhostname = \"shop.example.com\"\n",
                        "[processes.web.secrets]\nenv = true\n");
    }

    @Test
    void withoutAHostnameTheRawRouteAvoidsReservedPorts() {
        assertThat(WEB.manifest(new Starters.Values("shop", "web", "nginx:1", 80, null)))
                .contains("kind = \"tcp_raw\"\nlisten_port = 8080\n");
    }

    @Test
    void thePortComesFromTheLastStageOfADockerfile(@TempDir Path directory) throws IOException {
        Path dockerfile = Files.writeString(
                directory.resolve("Dockerfile"),
                "FROM a AS build\nEXPOSE 8080\nFROM b\r\nexpose 53/udp 443 2368/tcp\r\n");
        assertThat(WEB.port(LaunchDefaults.ofDockerfile(dockerfile).ports())).isEqualTo(2368);
    }
}
