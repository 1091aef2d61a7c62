package dev.vt.control.sites.uptime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.remote.PageResponse;
import dev.vt.control.testing.FakeHosts;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Uptime checks through the API, with a fake host. */
class UptimeTest {
    /** One for each test, because the server continues to work on the sites of earlier ones. */
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final PageResponse BAD_GATEWAY = new PageResponse(502, null, "");

    private TestSites sites;
    private String env;

    @BeforeEach
    void createSite() {
        sites = TestSites.on(server);
        env = sites.site("shop");
        sites.await(
                sites.org() + "/site-uptime",
                page -> page.at("/items/0/status").asText().equals("up"));
        // The clock also runs by itself. From the start of a minute, it causes no further check during the test.
        nextCheck();
    }

    /** Advances the clock until the next check has been recorded, and returns the site's uptime. */
    private JsonNode nextCheck() {
        Instant due = server.now().truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
        server.advance(Duration.between(server.now(), due));
        return sites.await(
                        sites.org() + "/site-uptime",
                        page -> Instant.parse(page.at("/items/0/checked_at").asText())
                                .isAfter(due))
                .at("/items/0");
    }

    private JsonNode outages() {
        return sites.get(sites.org() + "/site-outages?site_name=shop").path("items");
    }

    private List<String> problems() {
        return sites.get("/v1/problems").findValuesAsText("code");
    }

    @Test
    void anOutageStartsAfterThreeFailuresAndEndsWithASuccess() {
        sites.hosts().serve(BAD_GATEWAY);
        assertThat(nextCheck().path("status").asText()).isEqualTo("up");
        nextCheck();
        assertThat(outages()).isEmpty();
        JsonNode down = nextCheck();
        assertThat(down.path("status").asText()).isEqualTo("down");
        assertThat(down.path("detail").asText()).isEqualTo("HTTP status 502");
        assertThat(problems()).contains("site_down");
        assertThat(nextCheck().path("down_since")).isEqualTo(down.path("down_since"));

        sites.hosts().serve(FakeHosts.HOME_PAGE);
        assertThat(nextCheck().path("status").asText()).isEqualTo("up");
        assertThat(problems()).doesNotContain("site_down");
        assertThat(outages())
                .singleElement()
                .satisfies(outage ->
                        assertThat(outage.path("recovered").asBoolean()).isTrue());
        assertThat(sites.hosts().requests("page"))
                .allMatch(request -> request.path("address").asText().equals("web1.test"));

        assertThat(sites.client()
                        .patch(env + "/uptime", Json.object().put("enabled", false))
                        .resource()
                        .path("status")
                        .asText())
                .isEqualTo("off");
        String site = sites.get(env).path("site_id").asText();
        sites.succeed(sites.client().delete(sites.org() + "/sites/" + site + "?skip_backup=true"));
        assertThat(outages()).isEmpty();
    }

    @Test
    void noRequestGoesToAnAddressAtWhichVtHasNotSignedIn() {
        sites.hosts().failConnections("Host key verification failed.");
        sites.client()
                .patch(
                        sites.org() + "/site-hosts/" + sites.hostId(),
                        Json.object().put("address", "other.test"));
        assertThat(nextCheck().path("status").asText()).isEqualTo("unknown");
        assertThat(sites.hosts().requests("page"))
                .noneMatch(request -> request.path("address").asText().equals("other.test"));

        sites.hosts().failConnections(null);
        assertThat(nextCheck().path("status").asText()).isEqualTo("up");
        assertThat(sites.hosts().requests("page").getLast().path("address").asText())
                .isEqualTo("other.test");
    }

    @Test
    void anOldResultIsUnknown() {
        SiteEnv shop = new SiteEnvs(server.control().store())
                .get(sites.get(env).path("id").asText());
        Observation passed = Observation.NONE.after(new Probe.Passed(), false, server.now());
        assertThat(SiteUptime.of(shop, null, passed, passed.checkedAt().plusSeconds(299))
                        .status())
                .isEqualTo(SiteUptime.Status.UP);
        assertThat(SiteUptime.of(shop, null, passed, passed.checkedAt().plusSeconds(300))
                        .status())
                .isEqualTo(SiteUptime.Status.UNKNOWN);
    }
}
