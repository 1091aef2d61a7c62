package dev.vt.control.server.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.TestAuthenticator;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code vt server reset-password}. */
class ResetPasswordCommandTest {
    private static final String EMAIL = "owner@example.com";
    private static final String OLD_PASSWORD = "an old horse battery";
    private static final String NEW_PASSWORD = "a new horse battery";

    @RegisterExtension
    final TestServer server = TestServer.still();

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void publishUrls() {
        server.bootstrapped();
        LocalApi.publish(server.dataDir(), new LocalApi.Urls(server.origin(), List.of("https://vt.example.com:8440")));
    }

    private int reset(Path dataDir, String email) {
        output.reset();
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        return ResetPasswordCommand.run(dataDir, email, stream, stream, Clock.systemUTC());
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }

    private int openLink(String password) {
        String token = printed().replaceFirst("(?s).*  https://vt.example.com:8440/invite#(\\S+).*", "$1");
        return server.anonymous()
                .post(
                        "/v1/auth/invitations/accept",
                        Json.object().put("token", token).put("password", password))
                .status();
    }

    private JsonNode audited(String action) {
        return server.operator().get("/v1/audit?action=" + action).json().path("items");
    }

    @Test
    void theLinkReplacesPasswordAndAuthenticatorTogether() throws InterruptedException {
        assertThat(reset(server.dataDir(), EMAIL)).as(printed()).isZero();
        assertThat(openLink(OLD_PASSWORD)).isEqualTo(200);
        People.Person operator = People.signIn(server, server.bootstrapped().userId(), EMAIL, OLD_PASSWORD);
        TestAuthenticator.confirmed(server, operator);

        assertThat(reset(server.dataDir(), EMAIL)).isZero();
        assertThat(People.login(server, EMAIL, OLD_PASSWORD).code()).isEqualTo("step_up_required");
        assertThat(openLink(NEW_PASSWORD)).isEqualTo(200);

        assertThat(People.login(server, EMAIL, OLD_PASSWORD).status()).isEqualTo(401);
        assertThat(People.login(server, EMAIL, NEW_PASSWORD).status()).isEqualTo(200);
        assertThat(operator.console().get("/v1/auth/whoami").code()).isEqualTo("token_revoked");
        assertThat(openLink(OLD_PASSWORD)).isEqualTo(401);
        server.verify();
        assertThat(audited("bootstrap.recovery_code")).hasSize(2);
        assertThat(audited("bootstrap.reset_password").findValuesAsText("resource"))
                .containsExactly(operator.userId(), operator.userId());
    }

    @Test
    void anyOtherAddressIsRefusedWithThoseOfTheOperators() {
        People.user(server, "member@example.com");

        for (String email : List.of("member@example.com", "typo@example.com")) {
            assertThat(reset(server.dataDir(), email)).isEqualTo(4);
            assertThat(printed()).endsWith("fix: use one of: " + EMAIL + "\n");
            assertThat(server.dataDir().resolve("recovery-code")).doesNotExist();
        }
    }

    @Test
    void theEndpointRevealsNothingWithoutACode() {
        JsonNode body = Json.object().put("code", "").put("email", "typo@example.com");
        assertThat(server.anonymous().post("/v1/bootstrap/reset-password", body).code())
                .isEqualTo("token_invalid");
    }

    @Test
    void aMachineWithoutAServerIsNamedAsTheCause(@TempDir Path empty) {
        assertThat(reset(empty, EMAIL)).isEqualTo(4);
        assertThat(printed()).contains("no server runs in " + empty);
    }

    @Test
    void linksUseTheDomainAndTheAdvertisedAddress() throws ServerConfig.InvalidException {
        ServerConfig config = ServerConfig.of(
                ServerConfig.Command.RUN,
                Map.of(
                        "--data-dir",
                        "/d",
                        "--listen",
                        "[::]:8440",
                        "--advertise",
                        "fd00::1",
                        "--domain",
                        "vt.example.com"));
        assertThat(LocalApi.Urls.of(config, 8440))
                .isEqualTo(new LocalApi.Urls(
                        "https://localhost:8440", List.of("https://vt.example.com:8440", "https://[fd00::1]:8440")));
    }
}
