package dev.vt.control.sites;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.testing.FakeHosts;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The rules and the PHP version of an environment through the API, with fake hosts. */
class RulesAndPhpVersionTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private TestSites sites;
    private TestClient client;
    private String env;

    @BeforeEach
    void createSite() {
        sites = TestSites.on(server);
        client = sites.client();
        env = sites.site("shop");
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) Json.parse(text.replace('\'', '"'));
    }

    private JsonNode sent(String playbook) {
        return sites.hosts().requests(playbook).getLast().path("env");
    }

    private TestReply configure(String patch) {
        return client.patch(env + "/settings", json(patch));
    }

    private JsonNode checkHost() {
        sites.hosts().facts(FakeHosts.HEALTHY + """
                php_default=/usr/bin/php8.2
                php_installed= /usr/sbin/php-fpm8.2
                php_offered= php8.10-fpm php7.4-fpm php8.4-fpm php8.2-fpm
                """);
        String host = sites.org() + "/site-hosts/" + sites.hostId();
        client.post(host + "/check", Json.object());
        return sites.get(host);
    }

    @Test
    void rulesAreAddedReplacedAndRemovedSinglyAndCopiesInheritThem() {
        sites.succeed(client.post(env + "/rules", json("""
                {'redirects': [{'path': '/a', 'to': '/b'}], 'headers': [{'name': 'X-A', 'value': '1'}], 'denied_paths': ['/c']}""")));
        sites.succeed(client.post(env + "/rules", json("{'headers': [{'name': 'x-a', 'value': '2'}]}")));
        sites.succeed(client.post(env + "/rules/remove", json("{'denied_paths': ['/c/']}")));
        sites.succeed(configure("{'php_workers': 3}"));
        JsonNode expected = json(
                "{'redirects': [{'path': '/a', 'to': '/b', 'status': 301}], 'headers': [{'name': 'x-a', 'value': '2'}]}");
        assertThat(sent("env_configure").path("rules")).isEqualTo(expected);
        sites.staging(env, "staging");
        assertThat(sent("env_create").path("rules")).isEqualTo(expected);

        sites.succeed(client.post(env + "/rules/remove", json("{'redirects': ['/a'], 'headers': ['X-A']}")));
        assertThat(sites.get(env).path("settings").has("rules")).isFalse();
    }

    @Test
    void aRefusedRuleChangesNothing() {
        sites.succeed(client.post(env + "/rules", json("{'redirects': [{'path': '/a', 'to': '/b'}]}")));
        JsonNode before = sites.get(env);
        TestReply loop = client.post(env + "/rules", json("{'redirects': [{'path': '/b', 'to': '/a'}]}"));
        assertThat(loop.json().toString()).contains("invalid_argument", "/a to /b, /b to /a");
        assertThat(configure("{'rules': {'denied_paths': ['/']}}").code()).isEqualTo("invalid_argument");
        assertThat(client.post(env + "/rules", json("{'headers': [{'name': 'X-A'}, null]}"))
                        .code())
                .isEqualTo("invalid_argument");
        assertThat(client.post(env + "/rules/remove", json("{'redirects': ['/a', '/z']}"))
                        .json()
                        .toString())
                .contains("shop has no redirect of '/z'");
        assertThat(sites.get(env)).isEqualTo(before);
    }

    @Test
    void onlyAVersionThatTheHostOffersCanBeChosen() {
        assertThat(configure("{'php_version': '8.4'}").json().toString()).contains("vt sites hosts check web1");
        assertThat(checkHost().path("php"))
                .isEqualTo(json("{'default_version': '8.2', 'offered': ['8.2', '8.4', '8.10'], 'installed': ['8.2']}"));
        assertThat(configure("{'php_version': '8.3'}").json().toString())
                .contains("host web1 offers PHP 8.2, 8.4, 8.10, but not 8.3", "php8.3-fpm");
        assertThat(client.post(sites.org() + "/sites", json("{'name': 'old', 'php_version': '7.4'}"))
                        .json()
                        .toString())
                .contains("vt needs PHP 8.1 or later");

        sites.succeed(client.post(sites.org() + "/sites", json("{'name': 'new', 'php_version': '8.4'}")));
        assertThat(sent("site_create").at("/php/version").asText()).isEqualTo("8.4");
        sites.succeed(configure("{'php_version': '8.4'}"));
        sites.staging(env, "staging");
        assertThat(sent("env_create").at("/php/version").asText()).isEqualTo("8.4");
        sites.succeed(configure("{'php_version': null}"));
        assertThat(sent("env_configure").path("php").has("version")).isFalse();
    }

    @Test
    void aVersionThatBreaksTheSiteLeavesTheSettingsAndTheOtherChangesStay() {
        checkHost();
        sites.succeed(configure("{'php_version': '8.4'}"));
        sites.hosts().onPlaybook("env_configure", _ -> {
            throw new HostException(
                    Failure.of("php_switch_failed", "shop stays on PHP 8.4", null),
                    new HostResult(json("{'php_version': '8.4'}")));
        });
        JsonNode job = sites.finish(configure("{'php_version': '8.10', 'php_workers': 3}"));
        assertThat(job.at("/error/code").asText()).isEqualTo("php_switch_failed");
        JsonNode after = sites.get(env);
        assertThat(after.at("/settings/php_version").asText()).isEqualTo("8.4");
        assertThat(after.at("/settings/php_workers").asInt()).isEqualTo(3);
        assertThat(after.path("settings_pending").asBoolean()).isFalse();
        assertThat(after.path("state").asText()).isEqualTo("active");
    }
}
