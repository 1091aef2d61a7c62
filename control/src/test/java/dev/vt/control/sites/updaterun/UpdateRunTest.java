package dev.vt.control.sites.updaterun;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.sites.deploy.Update;
import dev.vt.control.sites.deploy.UpdateResult;
import dev.vt.control.sites.deploy.UpdateResult.Omitted;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.testing.FakeHosts;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import dev.vt.kernel.Json;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The table of versions, update runs and their schedule through the API, with a fake host. */
class UpdateRunTest {
    /** One for each test, because the server continues to work on the sites of earlier ones. */
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final Update GALLERY = new Update(Update.Kind.PLUGIN, "gallery", "1.0", "2.0");
    private static final List<Update> NONE = List.of();

    /** The installed version of the plugin gallery by site; the default is 1.0. */
    private final Map<String, String> versions = new ConcurrentHashMap<>();

    private TestSites sites;
    private TestClient client;
    private FakeHosts hosts;
    private String runs;

    @BeforeEach
    void createHost() {
        sites = TestSites.on(server);
        client = sites.client();
        hosts = sites.hosts();
        runs = sites.org() + "/site-update-runs";
        hosts.onQuery("updates", this::inventory);
        hosts.onPlaybook("env_update", this::update);
    }

    private static String site(JsonNode request) {
        return request.at("/env/site_slug").asText();
    }

    private ObjectNode inventory(JsonNode request) {
        if (site(request).equals("offline")) {
            throw new HostException(Failure.of("download_failed", "cannot ask for updates", null));
        }
        String version = versions.getOrDefault(site(request), "1.0");
        ObjectNode answer = Json.object().put("wordpress_version", "6.8").put("php_version", "8.2.1");
        ArrayNode components = answer.putArray("components");
        ArrayNode items = answer.putArray("items");
        if (!site(request).equals("plain")) {
            components
                    .addObject()
                    .put("kind", "plugin")
                    .put("name", "gallery")
                    .put("version", version)
                    .put("active", true);
            if (version.equals("1.0")) {
                items.add(RecordJson.write(GALLERY));
            }
        }
        return answer;
    }

    private ObjectNode update(JsonNode request) {
        List<Omitted> blank = List.of(new Omitted(GALLERY, "home page: the response is blank"));
        Failure unhealthy = Failure.of("release_unhealthy", "the new release was rolled back", null);
        return switch (site(request)) {
            case "broken" -> throw new HostException(unhealthy, new HostResult(result(NONE, blank, List.of())));
            case "late" ->
                throw new HostException(unhealthy, new HostResult(result(List.of(GALLERY), List.of(), List.of())));
            case "full" ->
                throw new HostException(
                        Failure.of("disk_full", "the disk is full", null),
                        new HostResult(result(List.of(GALLERY), List.of(), List.of())));
            case "unlicensed" -> result(NONE, List.of(), List.of(new Omitted(GALLERY, "HTTP status 401")));
            default -> {
                versions.put(site(request), "2.0");
                yield result(List.of(GALLERY), List.of(), List.of());
            }
        };
    }

    private static ObjectNode result(List<Update> updated, List<Omitted> reverted, List<Omitted> skipped) {
        return RecordJson.write(new UpdateResult(updated, reverted, skipped, null));
    }

    private static ObjectNode allSites() {
        return Json.object()
                .put("all_sites", true)
                .set("selection", Json.object().put("all", true));
    }

    private static Map<String, String> statuses(JsonNode items) {
        return items.valueStream()
                .collect(Collectors.toMap(
                        item -> item.path("name").asText(),
                        item -> item.path("status").asText()));
    }

    private JsonNode finish(String id) {
        return sites.await(runs + "/" + id, run -> run.has("finished_at"));
    }

    private JsonNode refresh() {
        assertThat(client.post(sites.org() + "/site-versions/refresh", Json.object())
                        .status())
                .isEqualTo(200);
        return sites.await(
                        sites.org() + "/site-versions",
                        table -> !statuses(table.path("items")).containsValue("pending"))
                .path("items");
    }

    private List<String> problems() {
        return sites.get("/v1/problems")
                .path("items")
                .valueStream()
                .filter(problem -> problem.path("code").asText().matches("site_(update|job).*"))
                .map(problem -> problem.path("code").asText() + " "
                        + problem.at("/target/name").asText())
                .toList();
    }

    @Test
    void theTableNamesTheSitesThatCouldNotBeCheckedAndFollowsChanges() {
        String shop = sites.site("shop");
        sites.site("plain");
        sites.site("offline");
        JsonNode table = refresh();
        assertThat(statuses(table)).isEqualTo(Map.of("shop", "checked", "plain", "checked", "offline", "failed"));
        assertThat(table.at("/2/updates/0/new_version").asText()).isEqualTo("2.0");
        assertThat(table.at("/2/php_version").asText()).isEqualTo("8.2.1");
        assertThat(table.get(0).has("wordpress_version")).isFalse();
        assertThat(statuses(
                        sites.get(sites.org() + "/site-versions?plugin=gallery").path("items")))
                .containsOnlyKeys("shop", "offline");

        sites.succeed(client.post(shop + "/update", Json.object().put("all_plugins", true)));
        sites.await(
                sites.org() + "/site-versions",
                page -> page.at("/items/2/components/0/version").asText().equals("2.0"));

        hosts.failConnections("ssh: connect to host web1.test port 22: Connection refused");
        JsonNode stale = refresh().get(2);
        assertThat(stale.at("/error/code").asText()).isEqualTo(Failure.UNREACHABLE);
        assertThat(stale.path("wordpress_version").asText()).isEqualTo("6.8");
    }

    @Test
    void oneReportHasEveryOutcomeAndOutlivesTheJobs() {
        List.of("shop", "plain", "broken", "late", "full", "unlicensed").forEach(sites::site);
        String id = client.post(runs, allSites()).id();
        JsonNode report = finish(id);

        assertThat(report.path("status").asText()).isEqualTo("failed");
        assertThat(statuses(report.path("sites")))
                .isEqualTo(Map.of(
                        "shop",
                        "updated",
                        "plain",
                        "up_to_date",
                        "broken",
                        "reverted",
                        "late",
                        "reverted",
                        "full",
                        "failed",
                        "unlicensed",
                        "skipped"));
        assertThat(report.path("sites").findValues("updated"))
                .as("an update that was undone is not reported as applied")
                .hasSize(1);
        assertThat(report.at("/sites/0/reverted/0/reason").asText()).isEqualTo("home page: the response is blank");
        assertThat(hosts.requests("env_update").stream().map(UpdateRunTest::site))
                .doesNotContain("plain");
        assertThat(problems())
                .containsExactlyInAnyOrder(
                        "site_update_reverted broken",
                        "site_update_reverted late",
                        "site_update_failed full",
                        "site_update_skipped unlicensed");

        versions.put("broken", "2.1");
        server.advance(Duration.ofSeconds(1));
        refresh();
        assertThat(problems()).hasSize(3).doesNotContain("site_update_reverted broken");

        server.advance(Duration.ofDays(15));
        sites.site("later");
        JsonNode old =
                sites.await(runs + "/" + id, run -> run.findValues("job_id").isEmpty());
        assertThat(old.at("/sites/0/reverted")).isEqualTo(report.at("/sites/0/reverted"));
        assertThat(sites.get(runs).at("/items/0")).isEqualTo(old);
    }

    @Test
    void aRunIsPacedIsNotStartedTwiceAndContinuesAfterARestart() {
        List.of("a", "b", "c").forEach(sites::site);
        hosts.hold("env_update");
        String id = client.post(runs, allSites()).id();
        JsonNode run =
                sites.await(runs + "/" + id, _ -> hosts.requests("env_update").size() == 2);
        assertThat(statuses(sites.get(runs + "/" + run.path("id").asText()).path("sites")))
                .isEqualTo(Map.of("a", "updating", "b", "updating", "c", "waiting"));
        assertThat(sites.get("/v1/running-operations").findValuesAsText("detail"))
                .contains("0 of 3 sites finished");

        assertThat(client.post(runs, allSites()).id()).isEqualTo(id);
        assertThat(client.post(runs, allSites().set("selection", Json.object().put("core", true)))
                        .code())
                .isEqualTo("in_use");

        server.restart();
        sites = new TestSites(server.operator(), sites.org(), hosts, sites.hostId());
        hosts.release("env_update");
        server.advance(Duration.ofMinutes(2));
        assertThat(statuses(finish(id).path("sites")))
                .isEqualTo(Map.of("a", "updated", "b", "updated", "c", "updated"));
        assertThat(sites.get(sites.org() + "/jobs?type=env_update").path("items"))
                .hasSize(3);
    }

    @Test
    void cancellingCompletesTheStartedUpdatesAndStartsNoOther() {
        List.of("a", "b", "c").forEach(sites::site);
        hosts.hold("env_update");
        String id = client.post(runs, allSites()).id();
        sites.await(runs + "/" + id, _ -> hosts.requests("env_update").size() == 2);
        client.post(runs + "/" + id + "/cancel", Json.object());
        hosts.release("env_update");

        JsonNode report = finish(id);
        assertThat(report.path("status").asText()).isEqualTo("cancelled");
        assertThat(statuses(report.path("sites"))).isEqualTo(Map.of("a", "updated", "b", "updated", "c", "cancelled"));
    }

    @Test
    void badRequestsStartNothing() {
        assertThat(client.post(runs, allSites()).code()).isEqualTo("invalid_argument");
        sites.site("shop");
        refresh();
        ObjectNode misspelled = allSites();
        misspelled.putObject("selection").putArray("plugins").add("galery");
        ObjectNode foreign = allSites();
        foreign.putArray("excluded_site_ids").add("site_" + "1".repeat(26));
        for (ObjectNode body : List.of(
                misspelled,
                foreign,
                allSites().put("all_sites", false),
                allSites().<ObjectNode>set("selection", Json.object()))) {
            assertThat(client.post(runs, body).code()).as("%s", body).isEqualTo("invalid_argument");
        }
        assertThat(sites.get(runs).path("items")).isEmpty();
    }

    @Test
    void theScheduleStartsOneRunWithoutTheExcludedSites() {
        sites.site("shop");
        String excluded = sites.get(sites.site("manual")).path("site_id").asText();
        String path = sites.org() + "/site-update-schedule";
        assertThat(sites.get(path).has("next_run_at")).isFalse();
        assertThat(client.patch(path, Json.object().put("every_seconds", 3600)).code())
                .isEqualTo("invalid_argument");
        ObjectNode weekly =
                Json.object().put("every_seconds", 7 * 86400).put("hour_utc", 3).put("core", false);
        weekly.putArray("excluded_site_ids").add(excluded);
        Instant due = Instant.parse(
                client.patch(path, weekly).resource().path("next_run_at").asText());
        assertThat(due.atZone(ZoneOffset.UTC).getDayOfWeek()).isEqualTo(DayOfWeek.SUNDAY);
        assertThat(due.atZone(ZoneOffset.UTC).getHour()).isEqualTo(3);

        server.advance(Duration.between(server.now(), due).plusSeconds(1));
        JsonNode run = sites.await(runs, page -> page.at("/items/0").has("finished_at"))
                .at("/items/0");
        assertThat(run.path("scheduled").asBoolean()).isTrue();
        assertThat(run.path("selection"))
                .isEqualTo(Json.object().put("all_plugins", true).put("all_themes", true));
        assertThat(statuses(run.path("sites"))).isEqualTo(Map.of("shop", "updated"));
        assertThat(sites.get(path).path("next_run_at").asText())
                .isEqualTo(due.plus(Duration.ofDays(7)).toString());
        assertThat(sites.get(runs).path("items")).hasSize(1);
    }
}
