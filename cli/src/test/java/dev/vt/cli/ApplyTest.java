package dev.vt.cli;

import static dev.vt.cli.Fixtures.page;
import static dev.vt.cli.GoldenCases.E;
import static dev.vt.cli.GoldenCases.O;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stub has the project of {@link Fixtures}: one environment with a route, two secrets and a release. */
class ApplyTest {
    private static final String APP = O + "/apps/" + Fixtures.APP;
    private static final String ROUTE = "routes = [{ hostname = 'shop.example.com', process = 'web', port = 8443 }]\n";
    private static final String MANIFEST =
            "schema_version = 'v1'\nimage.ref = 'shop:1'\nprocesses.web.resources.memory = '256Mi'\n";

    @TempDir
    Path home;

    private StubApi api;

    @BeforeEach
    void start() throws IOException {
        String release = Fixtures.release(Fixtures.RELEASE_12, 12, "info")
                .replace(
                        "{\"web\":{}}",
                        "{\"web\":{\"resources\":{\"memory_bytes\":268435456},\"scaling\":{\"min\":1,\"max\":5}}}");
        api = new StubApi()
                .on("GET " + E + "/secrets", Fixtures.secrets(2))
                .on("GET " + E + "/network-policies", page())
                .on("GET " + E + "/egress", Fixtures.egress("internet", "", "{\"mode\":\"internet\",\"rules\":[]}"))
                .on("GET " + E + "/ipv4", Fixtures.ipv4(false))
                .on("GET " + E + "/routes", page(Fixtures.route()))
                .on("GET " + E + "/endpoints", page())
                .on("GET " + E + "/processes", page(Fixtures.process(1, 1, 0, "")))
                .on("GET " + E + "/scale", DeployGoldens.scale(3))
                .on("GET " + O + "/volumes", page())
                .on("GET " + O + "/databases", page())
                .on("GET " + O + "/releases/" + Fixtures.RELEASE_12, release)
                .on("POST " + E + "/plan", Fixtures.plan());
        GoldenCases.changed(api, "POST " + APP + "/releases", "releases.create", release);
        GoldenCases.changed(api, "DELETE " + O + "/routes/" + Fixtures.ROUTE, "routes.delete", "null");
        GoldenCases.changed(api, "PATCH " + E, "envs.update", Fixtures.env());
        GoldenCases.changed(api, "PATCH " + E + "/secrets", "secrets.set", Fixtures.secrets(3));
        GoldenCases.changed(api, "PATCH " + E + "/scale", "scale.set", DeployGoldens.scale(2));
        Files.writeString(home.resolve("shop.toml"), MANIFEST);
    }

    @AfterEach
    void stop() {
        api.close();
        assertThat(api.violations()).isEmpty();
    }

    private void declare(String env) throws IOException {
        Files.writeString(
                home.resolve("vt-project.toml"),
                "schema_version = 'v1'\nproject.name = 'web'\n[apps.shop.envs.prod]\n" + env);
    }

    private Invocation vt(String command) {
        return Invocation.run(api.url(), home, "", List.of(command.split(" ")), Map.of("VT_ORG", "acme"));
    }

    private List<String> changes() {
        return api.calls().stream()
                .filter(call -> !call.matches("(?s)GET .*|POST \\S*/(plan|preview) .*"))
                .map(call -> call.replace(E, "ENV").replace(O, ""))
                .toList();
    }

    @Test
    void aMatchingProjectIsLeftAlone() throws IOException {
        declare("manifest = 'shop.toml'\nsecrets = ['DATABASE_URL', 'TOKEN']\n" + ROUTE);

        assertThat(vt("plan --prune --exit-code").exit()).isZero();
        assertThat(vt("apply --prune").out()).contains("already matches the file");
        assertThat(changes()).isEmpty();
    }

    @Test
    void driftHasItsOwnExitCodeAndApplyChangesOnlyTheDifference() throws IOException {
        declare("log_days = 3\nscale = { web = 2 }\n" + ROUTE);

        Invocation plan = vt("plan --exit-code");
        assertThat(plan.out()).contains("web 3 -> 2", "2 changes.");
        assertThat(plan.exit()).isEqualTo(10);
        assertThat(changes()).isEmpty();

        assertThat(vt("apply").exit()).isZero();
        assertThat(changes())
                .containsExactly(
                        "PATCH ENV {\"log_days\":3}",
                        "PATCH ENV/scale {\"scales\":[{\"desired\":2,\"process_type\":\"web\"}]}");
    }

    @Test
    void undeclaredResourcesAreDeletedOnlyWithPruneAndAConfirmation() throws IOException {
        declare("secrets = ['TOKEN']\n");

        assertThat(vt("apply --yes").err()).contains("--prune deletes", "route shop.example.com:443", "DATABASE_URL");
        assertThat(vt("apply --prune").err()).contains("confirmation_required");
        assertThat(changes()).isEmpty();

        assertThat(vt("apply --prune --yes").exit()).isZero();
        assertThat(changes())
                .containsExactly(
                        "DELETE /routes/" + Fixtures.ROUTE, "PATCH ENV/secrets {\"set\":{\"DATABASE_URL\":null}}");
    }

    @Test
    void aDestructiveDeployNeedsPruneBeforeAnythingChanges() throws IOException {
        declare("manifest = 'shop.toml'\nlog_days = 3\n" + ROUTE);
        api.on("POST " + E + "/plan", Fixtures.plan(Fixtures.change("delete", "process", "worker", "", true)));

        assertThat(vt("apply --yes").err()).contains("nothing was changed", "add --prune");
        assertThat(changes()).isEmpty();
    }

    @Test
    void aMissingSecretStopsBeforeTheDeploy() throws IOException {
        declare("manifest = 'shop.toml'\nsecrets = ['DATABASE_URL', 'TOKEN', 'NEW']\n" + ROUTE);
        api.on("POST " + E + "/plan", Fixtures.plan(Fixtures.changes()));

        assertThat(vt("apply").err()).contains("vt secrets set NEW --project web --app shop --env prod");
        assertThat(changes()).isEmpty();
    }

    @Test
    void onlyChangedSecretsAreSentAndNoValueIsPrinted() throws IOException {
        declare("secrets_file = 'prod.env'\n" + ROUTE);
        Files.writeString(home.resolve("prod.env"), "DATABASE_URL=same-canary\nTOKEN=new-canary\n");
        api.on("POST " + E + "/secrets/preview", """
                {"added": [], "removed": [], "changed": ["TOKEN"], "same": ["DATABASE_URL"], "restarts": []}""");

        assertThat(vt("apply").toString()).contains("set TOKEN").doesNotContain("canary");
        assertThat(changes()).singleElement().asString().contains("TOKEN").doesNotContain("DATABASE_URL");
    }

    @Test
    void aBadFileIsReportedBeforeAnyRequest() throws IOException {
        declare("manifest = 'missing.toml'\n");

        assertThat(vt("apply").err()).contains("missing.toml, which does not exist");
        assertThat(vt("apply shop.toml").err()).contains("vt deploy --manifest shop.toml");
        assertThat(api.calls()).isEmpty();
    }

    @Test
    void anExportShowsNoDifferenceAndHasNoSecretValues() {
        Invocation export = vt("export out --project web --no-images");

        assertThat(export.out())
                .as(export.err())
                .contains("out/apps/shop/prod/compose.yaml", "only the names of its secrets");
        assertThat(vt("plan out --prune --exit-code").toString()).contains("No changes.");
        assertThat(vt("export out --project web").err()).contains("must be a new directory");
        assertThat(changes()).isEmpty();
    }

    private String withDatabase() throws IOException {
        String database = PostgresGoldens.READY.replaceFirst("\\{", "{\"project_id\":\"" + Fixtures.PROJECT + "\",");
        String path =
                O + "/databases/" + JsonReader.read(database.getBytes(UTF_8)).str("id");
        api.on("GET " + O + "/databases", page(database)).on("GET " + path, database);
        GoldenCases.changed(api, "POST " + path + "/resize", "databases.resize", database);
        return path.replace(O, "");
    }

    @Test
    void anExportDeclaresADatabaseInPlaceOfItsSecret() throws IOException {
        withDatabase();

        assertThat(vt("export out --project web --no-images --no-volumes").exit())
                .isZero();

        assertThat(Files.readString(home.resolve("out/vt-project.toml")))
                .contains("[databases.main]", "disk = \"10Gi\"", "DATABASE_URL = \"main\"", "secrets = [\"TOKEN\"]");
        assertThat(vt("plan out --prune --exit-code").toString()).contains("No changes.");
    }

    @Test
    void aDatabaseInUseIsResizedButNeitherFilledNorSilentlyReplaced() throws IOException {
        String database = withDatabase();
        declare(ROUTE + "databases.DATABASE_URL = 'other'\n[databases.other]\n");
        assertThat(vt("apply --yes").err()).contains("replaces DATABASE_URL", "nothing was changed");
        declare(ROUTE + "[databases.other]\ndata = 'deleted.dump'\n");
        assertThat(vt("apply --yes").err()).contains("deleted.dump does not exist");

        declare(ROUTE + "[databases.main]\nmemory = '2Gi'\ndisk = '1Gi'\ndata = 'deleted.dump'\n");
        assertThat(vt("apply").err()).contains("confirmation_required");
        assertThat(vt("apply --yes").exit()).isZero();
        assertThat(changes()).containsExactly("POST " + database + "/resize {\"memory_bytes\":2147483648}");
    }

    @Test
    void aFailedExportLeavesNothing() throws IOException {
        api.on(
                "POST " + E + "/secrets/export",
                403,
                Fixtures.problem(403, "step_up_required", "sign in again", "vt auth login"));

        assertThat(vt("export out --project web --with-secrets").err()).contains("vt auth login");
        try (Stream<Path> files = Files.list(home)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .noneMatch(name -> name.matches("out|.export.*"));
        }
    }

    @Test
    void aPolicyIsPrunedBeforeTheEnvironmentThatItAdmits() throws IOException {
        String staging = Fixtures.ENV.replace("7923", "7924");
        String cascade = O + "/envs/" + staging + "/deletion";
        declare(ROUTE);
        api.on("GET " + APP + "/envs", page(Fixtures.env(), Fixtures.env(staging, "staging", false)))
                .on("GET " + O + "/envs/" + staging, Fixtures.env(staging, "staging", false))
                .on(
                        "GET " + E + "/network-policies",
                        page(Fixtures.networkPolicy()
                                .replace("\"from_env_id\":\"" + Fixtures.ENV, "\"from_env_id\":\"" + staging)))
                .on("GET " + cascade, "{\"steps\": []}");
        GoldenCases.changed(
                api, "DELETE " + O + "/network-policies/" + Fixtures.POLICY, "network_policies.delete", "null");
        GoldenCases.changed(api, "POST " + cascade, "envs.delete_cascade", "null");

        assertThat(vt("apply --prune --yes").exit()).isZero();
        assertThat(changes())
                .containsExactly(
                        "DELETE /network-policies/" + Fixtures.POLICY,
                        "POST /envs/" + staging + "/deletion {\"confirmed_ids\":[]}");
    }
}
