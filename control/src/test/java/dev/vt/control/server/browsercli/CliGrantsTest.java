package dev.vt.control.server.browsercli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests codes and tokens. BrowserCliTest, in the distribution, runs the sandbox. */
class CliGrantsTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static TestReply create(TestClient client) {
        return client.send("POST", CliGrants.PATH, null);
    }

    private static String code(People.Person person) {
        return create(person.console()).json().path("code").asText();
    }

    private static TestReply redeem(String code) {
        return server.anonymous().post(CliGrants.REDEEM_PATH, Json.object().put("code", code));
    }

    @Test
    void aCodeYieldsOneTokenWithTheUsersPermissionsForAnHour() {
        People.Person reader = People.member(server, "reader@example.com", "readonly");
        String code = code(reader);
        assertThat(server.with(code).get("/v1/auth/whoami").code()).isEqualTo("unauthorized");

        JsonNode token = redeem(code).json();

        String secret = token.path("secret").asText();
        TestClient cli = server.with(secret);
        String projects = "/v1/orgs/" + server.orgId() + "/projects";
        assertThat(cli.get(projects).status()).isEqualTo(200);
        assertThat(cli.key("project")
                        .post(projects, Json.object().put("name", "shop"))
                        .status())
                .isEqualTo(403);
        assertThat(redeem(code).code()).isEqualTo("token_invalid");
        assertThat(server.everyColumn())
                .contains("cli_session.grant", "cli_session.start")
                .doesNotContain(code, secret);
        server.advance(Duration.ofHours(1));
        assertThat(cli.get(projects).code()).isEqualTo("token_expired");
    }

    @Test
    void aCodeRequiresAConsoleSessionWithARecentPassword() {
        People.Person person = People.user(server, "stale@example.com");
        server.advance(Duration.ofMinutes(11));

        assertThat(create(person.console()).code()).isEqualTo("step_up_required");
        assertThat(create(server.operator()).status()).isIn(401, 403);
    }

    @Test
    void aCodeEndsAfterAMinuteOrWithItsConsoleSession() {
        People.Person person = People.user(server, "gone@example.com");
        String old = code(person);
        server.advance(Duration.ofMinutes(1));
        String recent = code(person);
        person.console().send("POST", "/v1/auth/logout", null);

        assertThat(redeem(old).code()).isEqualTo("token_invalid");
        assertThat(redeem(recent).code()).isEqualTo("token_revoked");
        assertThat(redeem(server.bootstrapped().token()).code()).isEqualTo("token_invalid");
    }

    @Test
    void aSandboxThatWouldContainTheDataDirectoryIsRefused() {
        Path above = server.dataDir().resolve("..").normalize();
        SandboxCommand command =
                new SandboxCommand(Path.of(System.getProperty("java.home")), List.of(above), server.dataDir(), "");

        assertThatThrownBy(() -> command.build(Path.of("api.sock"))).hasMessageContaining("data directory");
    }
}
