package dev.vt.distribution;

import static dev.vt.distribution.ServerPair.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the browser CLI in a real sandbox, on a follower of a cluster that uses TLS. The leader's bubblewrap is a script
 * that fails.
 */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class BrowserCliTest {
    private static ServerPair servers;

    /** A console session, as the headers of its requests. */
    private record Console(List<String> headers) {
        static Console signIn() throws Exception {
            Map<String, String> login = Map.of("email", ServerPair.EMAIL, "password", ServerPair.PASSWORD);
            HttpResponse<String> response = servers.call(servers.follower, "POST", "/v1/auth/login", login);
            return new Console(List.of(
                    "X-CSRF-Token",
                    json(response).path("csrf_token").asText(),
                    "Cookie",
                    response.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0],
                    "Origin",
                    servers.follower.url().toString()));
        }

        JsonNode post(String path) throws Exception {
            return json(servers.call(servers.follower, "POST", path, Map.of(), headers.toArray(String[]::new)));
        }

        String code() throws Exception {
            return post("/v1/cli-sessions").path("code").asText();
        }

        BrowserTerminal open() throws Exception {
            BrowserTerminal terminal = connect(servers.follower, code());
            terminal.awaitPrompt();
            return terminal;
        }
    }

    @BeforeAll
    static void start(@TempDir Path programs) throws Exception {
        Path broken = Files.writeString(
                programs.resolve("bwrap"),
                "#!/bin/sh\necho 'bwrap: setting up uid map: Permission denied' >&2\nexit 1\n");
        assertThat(broken.toFile().setExecutable(true)).isTrue();
        servers = new ServerPair();
        servers.start(Map.of("PATH", programs + ":" + System.getenv("PATH")));
    }

    @AfterAll
    static void stop() throws Exception {
        servers.stop();
    }

    private static BrowserTerminal connect(ServerPair.Server server, String code) {
        return new BrowserTerminal(servers.http, server.url(), code);
    }

    private static JsonNode asOperator(String path) throws Exception {
        return json(servers.call(servers.leader, "GET", path, Map.of(), "Authorization", "Bearer " + servers.token));
    }

    private static String tokenId(BrowserTerminal terminal) throws Exception {
        String output = terminal.run("vt api GET /v1/auth/whoami");
        return Json.parse(output.substring(output.indexOf('{'), output.lastIndexOf('}') + 1))
                .at("/token/id")
                .asText();
    }

    private static boolean isRevoked(String tokenId) throws Exception {
        return asOperator("/v1/auth/tokens/" + tokenId).hasNonNull("deleted_at");
    }

    @Test
    void commandsRunAsTheUserAndTheTokenIsRevokedAtTheEnd() throws Exception {
        String code = Console.signIn().code();
        try (BrowserTerminal terminal = connect(servers.follower, code)) {
            terminal.awaitPrompt();
            assertThat(terminal.run("vt orgs list")).containsPattern("org_\\w+ +acme");
            assertThat(terminal.run("vt projects create 'shop'")).contains("created");
            terminal.type("vt projects li\t\r");
            assertThat(terminal.awaitPrompt()).containsPattern("prj_\\w+ +shop");
            String token = tokenId(terminal);
            assertThat(isRevoked(token)).isFalse();

            terminal.type("exit\r");

            assertThat(terminal.awaitExit().path("exit_code").asInt(-1)).isZero();
            assertThat(isRevoked(token)).isTrue();
        }
        try (BrowserTerminal replay = connect(servers.follower, code)) {
            assertThat(replay.awaitExit().path("reason").asText()).isEqualTo("refused");
        }
        assertThat(servers.log(servers.follower)).doesNotContain("vt_at_", code);
    }

    @Test
    void theServersFilesAndNetworkAreOutOfReach() throws Exception {
        Path manifest = Files.writeString(servers.follower.dataDir().resolve("vt.toml"), "schema_version = \"v1\"\n");
        try (BrowserTerminal terminal = Console.signIn().open()) {
            assertThat(terminal.run("vt manifest validate --manifest " + manifest))
                    .contains("manifest_not_found");
            assertThat(terminal.run("vt auth login --token-file "
                            + servers.follower.dataDir().resolve("master.key")))
                    .contains("file not found");
            assertThat(terminal.run("vt orgs list --server " + servers.leader.url()))
                    .contains("Connection refused");
            assertThat(terminal.run("vt server run --data-dir data")).contains("not available in the browser");
        }
    }

    @Test
    void ctrlCInterruptsACommandAndALostConnectionRevokesTheToken() throws Exception {
        String token;
        try (BrowserTerminal terminal = Console.signIn().open()) {
            terminal.type("vt auth login --token\r");
            terminal.awaitText("Token: ");
            terminal.type("hidden\u0003");
            assertThat(terminal.awaitPrompt()).doesNotContain("hidden");
            token = tokenId(terminal);
        }
        ServerPair.await("the revocation", () -> isRevoked(token));
    }

    @Test
    void aUserHasAtMostThreeSessionsAndSigningOutEndsThem() throws Exception {
        ServerPair.await(
                "the sessions of other tests to end",
                () -> asOperator("/v1/auth/tokens?name=browser%20CLI")
                        .path("items")
                        .isEmpty());
        Console console = Console.signIn();
        List<BrowserTerminal> terminals = List.of(console.open(), console.open(), console.open());
        try (BrowserTerminal fourth = connect(servers.follower, console.code())) {
            assertThat(fourth.awaitExit().path("reason").asText()).isEqualTo("busy");
        }

        console.post("/v1/auth/logout");

        for (BrowserTerminal terminal : terminals) {
            assertThat(terminal.awaitExit().path("reason").asText()).isEqualTo("token_revoked");
        }
    }

    @Test
    void aServerWithoutAWorkingSandboxRefusesWithTheCauseAndTheFix() throws Exception {
        try (BrowserTerminal terminal = connect(servers.leader, Console.signIn().code())) {
            assertThat(terminal.awaitExit().path("detail").asText())
                    .contains("setting up uid map: Permission denied", "user.max_user_namespaces")
                    .doesNotContain("apt-get");
        }
    }
}
