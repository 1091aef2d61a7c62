package dev.vt.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.launch.convert.Dockerfiles;
import dev.vt.cli.launch.convert.ImageFacts;
import java.util.List;
import org.junit.jupiter.api.Test;

class LaunchManifestTest {
    private static final Starters.Starter WEB = Starters.find("web");

    @Test
    void aWebAppWithAHostnameGetsAnHttpRouteToThePortOfItsImage() {
        assertThat(WEB.manifest(new Starters.Values(
                        "shop", "web", "nginx:1", WEB.port(List.of(80, 443)), "shop.example.com", null)))
                .contains(
                        "internal = 80\n",
                        "kind = \"http\"\nhostname = \"shop.example.com\"\n",
                        "[processes.web.secrets]\nenv = true\n");
    }

    @Test
    void withoutAHostnameTheRawRouteAvoidsReservedPorts() {
        assertThat(WEB.manifest(new Starters.Values("shop", "web", "nginx:1", 80, null, null)))
                .contains("kind = \"tcp_raw\"\nlisten_port = 8080\n");
    }

    @Test
    void thePortComesFromTheLastStageOfADockerfile() {
        ImageFacts facts = Dockerfiles.read("FROM a AS build\nEXPOSE 8080\nFROM b\r\nexpose 53/udp 443 2368/tcp\r\n");
        assertThat(WEB.port(facts.ports())).isEqualTo(2368);
    }

    @Test
    void theHealthCheckOfADockerfileBecomesACommandCheck() {
        ImageFacts facts = Dockerfiles.read("""
                FROM b
                HEALTHCHECK --interval=1m --timeout=3s \\
                  # a comment inside the instruction
                  --retries=5 CMD ["wget", "-q", "localhost"]
                """);

        assertThat(WEB.manifest(new Starters.Values("shop", "web", null, 80, null, facts.healthCheck())))
                .contains("""
                        [processes.web.health]
                        type = "command"
                        command = ["wget", "-q", "localhost"]
                        port = "http"
                        interval_seconds = 60
                        timeout_seconds = 3
                        failure_threshold = 5
                        """);
        assertThat(Dockerfiles.read("FROM b\nHEALTHCHECK CMD true\nHEALTHCHECK NONE\n")
                        .healthCheck())
                .isNull();
    }
}
