package dev.vt.control.deploy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.Inventory;
import dev.vt.control.cluster.membership.FeatureLevels;
import dev.vt.control.compute.placement.FakeNode;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.kernel.Json;
import dev.vt.scheduler.GroupSpecHash;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Every step also checks that exactly the processes that the plan or receipt names get a new spec hash. */
class SelectiveRestartsTest {
    /** Appended keys belong to {@code web}. */
    private static final String STACK = """
            schema_version = "v1"

            [processes.db]
            image = "registry.test/postgres:17"
            resources.memory = "256Mi"
            secrets.only = ["PASSWORD=DB_PASSWORD"]

            [processes.web]
            depends_on = ["db"]
            resources.memory = "128Mi"
            ports = [{ internal = 80 }, { internal = 81 }]
            health = { type = "http", port = 80, path = "/" }
            """;

    private static final String ROUTE = "[[routes]]\nhostname = \"shop.example.com\"\nprocess = \"web\"\nport = 80\n";
    private static final String REPLACES = "; replaces 1 (rolling, surge 1)";
    private static final String DB_RUNS = "db: keeps running";
    private static final String WEB_RUNS = "web: keeps running";

    @RegisterExtension
    final TestServer server = TestServer.still();

    private Shop shop;

    @BeforeEach
    void create() {
        shop = Shop.on(server);
        server.images().put("registry.test/postgres:17", "17.1");
    }

    @Test
    void aDeployReplacesOnlyTheProcessesWhoseSettingsChange() {
        shop.deployed("one", STACK);
        Map<String, String> first = hashes();
        // If this value changes, an upgrade restarts running apps.
        assertThat(first.get("web"))
                .isEqualTo("sha256:e6887ad9109e53922c4484f83224a8323e1d78a27da81ca4263e04527d1adad5");

        Map<String, String> lines = new TreeMap<>(Map.of(
                ROUTE,
                "keeps running",
                "scaling.max = 5",
                "scaling; keeps running",
                "deploy.max_surge = 2",
                "rollout; keeps running",
                "placement.spread_by = \"region\"",
                "placement; keeps running",
                "placement.require = [\"zone=a\"]",
                "placement" + REPLACES,
                "vars.A = \"1\"",
                "vars +A" + REPLACES,
                "secrets.env = true",
                "secrets.env" + REPLACES,
                "stop.signal = \"TERM\"\nscaling.max = 6",
                "scaling, stop" + REPLACES,
                ROUTE.replace("80", "81"),
                "PORT 80 -> 81" + REPLACES));
        lines.forEach((addition, line) -> {
            assertThat(deploy(STACK + addition)).containsExactly(DB_RUNS, "web: " + line);
            deploy(STACK);
            assertThat(hashes()).isEqualTo(first);
        });
        assertThat(deploy(STACK.replace("=DB_PASSWORD", ""))).containsExactly("db: secrets.only" + REPLACES, WEB_RUNS);

        FakeNode.join(server, 1, 4096, new Inventory.Pool("default", "dir", "reflink", 100L << 30, null, null));
        deploy(STACK);
        assertThat(
                        deploy(
                                STACK
                                        + "mounts = [{ volume = \"data\", path = \"/data\" }]\n[[volumes]]\nname = \"data\"\nsize = \"1Gi\""))
                .containsExactly(DB_RUNS, "web: scaling, mounts; replaces 1 (in place)");
    }

    @Test
    void aJobRunsAgainForEachRelease() {
        String manifest = STACK + "[processes.migrate]\nresources.memory = \"128Mi\"\nrestart.policy = \"never\"\n";
        shop.deployed("one", manifest);

        assertThat(deploy(manifest + ROUTE))
                .containsExactly(DB_RUNS, "migrate: runs once for each release" + REPLACES, WEB_RUNS);
    }

    @Test
    void thePlanShowsTheOverridesThatARenamedEnvironmentLoses() {
        String manifest = STACK + "[environments.prod.processes.web.vars]\nA = \"1\"";
        shop.deployed("one", manifest);
        assertThat(effects(() ->
                        changes(shop.client().patch(shop.env(), Json.object().put("name", "live")))))
                .isEmpty();

        assertThat(deploy(manifest)).containsExactly(DB_RUNS, "web: vars -A" + REPLACES);
    }

    @Test
    void aSecretRestartsOnlyTheProcessesThatUseIt() {
        shop.deployed("one", STACK);

        assertThat(set("DB_PASSWORD", "a"))
                .containsExactly("db: restarts for DB_PASSWORD", "web: restarts for DB_PASSWORD");
        assertThat(set("PASSWORD", "b")).containsExactly(DB_RUNS, "web: restarts for PASSWORD");
        assertThat(set("PASSWORD", "b")).isEmpty();
        assertThat(shop.client()
                        .post(shop.env() + "/secrets/preview", secret("values", "DB_PASSWORD", "a"))
                        .json()
                        .path("restarts"))
                .extracting(JsonNode::asText)
                .containsExactly("web");
        assertThat(post("/secrets/rollback", Json.object().put("number", 2)))
                .containsExactly(DB_RUNS, "web: restarts for PASSWORD");
        assertThat(deploy(STACK + ROUTE)).containsExactly(DB_RUNS, WEB_RUNS);

        deploy(STACK + "secrets.only = []");
        assertThat(set("DB_PASSWORD", null)).containsExactly("db: restarts for DB_PASSWORD", WEB_RUNS);
        assertThat(set("MAIL", "c"))
                .containsExactly(
                        "MAIL: delivered to no process; extend secrets.only in vt.toml and deploy", DB_RUNS, WEB_RUNS);
        assertThat(post("/restarts", Json.object())).containsExactly("db: restarts", "web: restarts");
    }

    @Test
    void groupsOfAnEarlierReleaseKeepTheirHashesUntilAChangeAffectsThem() {
        featureLevel(5);
        shop.deployed("one", STACK + ROUTE);
        assertThat(deploy(STACK)).containsExactly("db: ", "web: release only" + REPLACES);
        assertThat(set("MAIL", "a")).containsExactly("db: restarts", "web: restarts");
        String release = shop.released("one", STACK);
        String secrets = shop.client()
                .get(shop.env() + "/secrets")
                .json()
                .path("version_id")
                .asText();
        JsonNode settings = server.control()
                .store()
                .read(handle -> EffectiveProcess.read(handle, release, "prod", "web"))
                .orElseThrow()
                .process()
                .settings()
                .groupDocument();
        Map<String, String> released = hashes();
        assertThat(released.get("web"))
                .isEqualTo(GroupSpecHash.compute(release, settings, List.of(), secrets, null, null));
        JsonNode planHash = plan(shop.released("one", STACK + ROUTE)).required("plan_hash");

        featureLevel(FeatureLevels.SUPPORTED);

        assertThat(plan(shop.released("one", STACK + ROUTE)).path("plan_hash")).isEqualTo(planHash);
        assertThat(deploy(STACK + ROUTE)).containsExactly(DB_RUNS, WEB_RUNS);
        assertThat(deploy(STACK + "vars.A = \"1\"")).containsExactly(DB_RUNS, "web: vars +A" + REPLACES);
        deploy(STACK + ROUTE);
        assertThat(hashes()).isEqualTo(released);
        assertThat(set("MAIL", "b")).containsExactly(DB_RUNS, "web: restarts for MAIL");
    }

    /** No event lowers the level, so this writes the view. */
    private void featureLevel(int level) {
        PostgresAddress address = server.database().address();
        Jdbi.create(address.url(), address.user(), address.password())
                .useHandle(handle -> handle.execute("UPDATE live.clusters SET feature_level = ?", level));
    }

    private JsonNode plan(String releaseId) {
        return shop.client()
                .post(shop.env() + "/plan", Json.object().put("release_id", releaseId))
                .json();
    }

    private List<String> deploy(String manifest) {
        String release = shop.released("one", manifest);
        return effects(() -> {
            JsonNode plan = plan(release);
            changes(shop.deploy(Json.object()
                    .put("release_id", release)
                    .put("allow_destructive", true)
                    .put("plan_hash", plan.path("plan_hash").asText())));
            return plan.path("changes");
        });
    }

    private List<String> set(String key, @Nullable String value) {
        return effects(() -> changes(shop.client().patch(shop.env() + "/secrets", secret("set", key, value))));
    }

    private List<String> post(String path, JsonNode body) {
        return effects(() -> changes(shop.client().post(shop.env() + path, body)));
    }

    private static ObjectNode secret(String field, String key, @Nullable String value) {
        ObjectNode body = Json.object();
        body.putObject(field)
                .set(
                        key,
                        value == null
                                ? body.nullNode()
                                : Json.object()
                                        .put(
                                                "base64",
                                                Base64.getEncoder()
                                                        .encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        return body;
    }

    private static JsonNode changes(TestReply reply) {
        assertThat(reply.status()).as(reply.toString()).isBetween(200, 202);
        return reply.json().at("/receipt/changes");
    }

    private List<String> effects(Supplier<JsonNode> step) {
        Map<String, String> before = hashes();
        List<String> lines = step.get()
                .valueStream()
                .filter(change -> change.path("kind").asText().matches("process|secret"))
                .map(change -> change.path("name").asText() + ": "
                        + change.path("summary").asText())
                .toList();
        hashes().forEach((process, hash) -> assertThat(!hash.equals(before.get(process)))
                .as("whether %s restarts after %s", process, lines)
                .isEqualTo(lines.stream().anyMatch(line -> line.matches(process + ": .*(replaces|restarts).*"))));
        return lines;
    }

    private Map<String, String> hashes() {
        Map<String, String> hashes = new TreeMap<>();
        shop.client()
                .get(shop.env() + "/processes")
                .json()
                .path("items")
                .forEach(process -> hashes.put(
                        process.path("id").asText(),
                        process.required("group_spec_hash").asText()));
        return hashes;
    }
}
