package dev.vt.cli;

import static dev.vt.cli.GoldenCases.E;
import static dev.vt.cli.GoldenCases.O;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Launches a Compose file, edits its files, and reads what a deploy sends. The environment has the secrets DATABASE_URL and TOKEN. */
class ComposeSourceTest {
    private static final String APP = O + "/apps/" + Fixtures.APP;

    @TempDir
    Path home;

    private StubApi api;
    private int callsBefore;

    @BeforeEach
    void launch() throws IOException {
        api = DeployGoldens.deployed(DeployGoldens.deployable(new StubApi()))
                .on("GET " + APP + "/releases", Fixtures.page())
                .on(
                        "POST " + APP + "/inspect-image",
                        "{\"image_digest\":\"sha256:ab\",\"exposed_ports\":[\"80/tcp\"],\"volumes\":[\"/data\"]}");
        GoldenCases.changed(api, "PATCH " + E + "/secrets", "secrets.set", Fixtures.secrets(3));
        differing("");
        Files.writeString(home.resolve(".env"), "TAG=7.1\nWORD=hunter-two\n");
        Files.writeString(home.resolve("compose.yaml"), """
                services:
                  web:
                    image: shop:${TAG:-latest}
                    ports: ["80:80"]
                    environment:
                      COLOUR: red
                      DATABASE_URL: postgres://app:${WORD}@db/first
                """);
        vt(0, "launch --name shop --project web --hostname shop.example.com");
    }

    @AfterEach
    void stop() {
        api.close();
        assertThat(api.violations()).isEmpty();
    }

    private void differing(String names) {
        api.on(
                "POST " + E + "/secrets/preview",
                "{\"added\":[],\"removed\":[],\"same\":[],\"restarts\":[],\"changed\":[" + names + "]}");
    }

    private String vt(int exit, String command) {
        callsBefore = api.calls().size();
        Invocation done = Invocation.run(api.url(), home, "", List.of(command.split(" ")));
        assertThat(done.exit()).as(done.err()).isEqualTo(exit);
        return done.out() + done.err();
    }

    private String sent(String call) {
        return api.calls().stream()
                .skip(callsBefore)
                .filter(each -> each.startsWith(call + " "))
                .collect(Collectors.joining());
    }

    private String release() {
        return sent("POST " + APP + "/releases");
    }

    private void edit(String file, String from, String to) throws IOException {
        Files.writeString(
                home.resolve(file), Files.readString(home.resolve(file)).replace(from, to));
    }

    @Test
    void aDeployAppliesEditsAndAPlanOnlyShowsThem() throws IOException {
        assertThat(home.resolve("vt.toml")).content().contains("[compose]").doesNotContain("COLOUR");
        edit("compose.yaml", "red", "blue\n      MAIL_PASSWORD: three");
        edit(".env", "7.1", "7.2");
        differing("\"DATABASE_URL\"");

        assertThat(vt(0, "plan")).contains("+ secret     MAIL_PASSWORD", "~ secret     DATABASE_URL");
        assertThat(sent("PATCH " + E + "/secrets")).isEmpty();
        vt(0, "manifest set processes.web.resources.memory=3Gi");
        vt(0, "deploy");

        assertThat(release())
                .contains("blue", "shop:7.2", "3Gi", "/data", "MAIL_PASSWORD", "TOKEN")
                .doesNotContain("hunter");
        assertThat(sent("PATCH " + E + "/secrets")).contains("MAIL_PASSWORD", "DATABASE_URL");
        assertThat(vt(0, "deploy")).doesNotContain("commit it");
        vt(0, "manifest fmt --check");
    }

    @Test
    void withoutTheEnvFileTheLockSuppliesSettingsButNoSecret() throws IOException {
        assertThat(home.resolve("vt.lock")).content().doesNotContain("hunter");
        Files.delete(home.resolve(".env"));
        edit("compose.yaml", "red", "blue");

        vt(0, "deploy");
        assertThat(release()).contains("blue", "shop:7.1", "DATABASE_URL");
        assertThat(sent("PATCH " + E + "/secrets")).isEmpty();

        edit("compose.yaml", "first", "second");
        assertThat(vt(2, "deploy")).contains("without .env", "DATABASE_URL");
    }

    @Test
    void aRemovedSecretLeavesItsProcess() throws IOException {
        edit("compose.yaml", "DATABASE_URL", "# DATABASE_URL");

        vt(0, "deploy");

        assertThat(release()).contains("TOKEN").doesNotContain("DATABASE_URL");
    }

    @Test
    void anotherEnvironmentKeepsItsSecrets() throws IOException {
        edit("vt.toml", "\"prod\"", "\"staging\"");
        differing("\"DATABASE_URL\"");

        assertThat(vt(0, "deploy")).contains("secrets_for does not name prod");
        assertThat(sent("PATCH " + E + "/secrets")).isEmpty();
    }

    @Test
    void anUnreadableImageNeverLosesItsVolume() throws IOException {
        api.on("POST " + APP + "/inspect-image", 404, Fixtures.problem(404, "not_found", "no such image", ""));
        vt(0, "deploy");
        assertThat(release()).contains("/data");
        assertThat(vt(0, "manifest convert")).contains("/data").doesNotContain("[compose]");

        edit(".env", "7.1", "7.2");
        vt(4, "deploy");
        vt(2, "manifest convert");
    }

    @Test
    void theLockHoldsOnlyTheValuesThatTheConversionNeeds() throws IOException {
        edit(".env", "TAG=", "TUNNEL=canary\nLIMIT=2048m\nTAG=");
        edit("compose.yaml", "  web:", """
                  tunnel: {image: t, profiles: [public], environment: {TOKEN: $TUNNEL}}
                  web:
                    mem_limit: $LIMIT
                """);

        vt(0, "deploy");
        assertThat(home.resolve("vt.lock")).content().doesNotContain("canary");

        Files.delete(home.resolve(".env"));
        vt(0, "deploy");
        assertThat(release()).contains("2Gi");
    }
}
