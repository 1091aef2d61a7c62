package dev.vt.control.sites;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.sites.host.SshKeys;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.testing.FakeHosts;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import dev.vt.kernel.Json;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Domains and the daily tools through the API, with fake hosts. */
class DomainsAndToolsTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final ObjectNode EMPTY = Json.object();
    private static final String RECORDS = "'records': [{'type': 'A', 'name': 'a.test', 'value': '192.0.2.2'}]";
    private static final ObjectNode WRONG_DNS =
            json("{'dns_problem': 'a.test has no A or AAAA record', " + RECORDS + "}");
    private static final ObjectNode CERTIFIED =
            json("{'certificate': {'issuer': 'CN=Test', 'expires_at': '2099-01-01T00:00:00Z'}, " + RECORDS + "}");

    private TestSites sites;
    private TestClient client;
    private FakeHosts hosts;
    private String env;

    @BeforeEach
    void createSite() {
        sites = TestSites.on(server);
        client = sites.client();
        hosts = sites.hosts();
        env = sites.site("shop");
        hosts.onQuery("domain_status", _ -> WRONG_DNS);
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) Json.parse(text.replace('\'', '"'));
    }

    private TestReply add(String envPath, String hostname, boolean primary) {
        return client.post(
                envPath + "/domains", Json.object().put("hostname", hostname).put("primary", primary));
    }

    private String added(String hostname, boolean primary) {
        TestReply reply = add(env, hostname, primary);
        sites.succeed(reply);
        return sites.org() + "/site-domains/" + reply.id();
    }

    @Test
    void aDomainWaitsForDnsAndThenBecomesPrimary() {
        String preview = sites.get(env).path("url").asText();
        hosts.onPlaybook("domain_add", _ -> WRONG_DNS);
        String domain = added("A.test", true);
        assertThat(sites.get(domain).at("/status/tls").asText()).isEqualTo("pending");
        assertThat(sites.get(env).path("url").asText()).isEqualTo(preview);
        TestReply early = client.send("POST", domain + "/primary", null);
        assertThat(early.code()).isEqualTo("invalid_state");
        assertThat(early.json().toString()).contains("a.test A 192.0.2.2");

        hosts.onPlaybook("domain_add", _ -> CERTIFIED);
        sites.succeed(client.send("POST", domain + "/check", null));
        assertThat(hosts.requests("env_configure").getLast().at("/env/url").asText())
                .isEqualTo("https://a.test");
        assertThat(sites.get(env).path("url").asText()).isEqualTo("https://a.test");
        assertThat(sites.get(domain).path("primary_requested").asBoolean()).isFalse();

        String alias = added("www.a.test", false);
        assertThat(client.delete(domain).code()).isEqualTo("invalid_state");
        sites.succeed(client.delete(alias));
        assertThat(hosts.requests("domain_remove")
                        .getLast()
                        .at("/env/hostnames")
                        .findValuesAsText("name"))
                .contains("a.test")
                .doesNotContain("www.a.test");
        sites.succeed(client.delete(domain));
        assertThat(sites.get(env).path("url").asText()).isEqualTo(preview);
    }

    @Test
    void aRefusedCertificateIsRecordedAndLeavesTheSiteAsItWas() {
        JsonNode before = sites.get(env);
        hosts.onPlaybook("domain_add", _ -> {
            throw new HostException(
                    Failure.of("certificate_failed", "CAA forbids it", null),
                    new HostResult(json("{" + RECORDS + "}")));
        });
        TestReply reply = add(env, "caa.test", true);
        assertThat(sites.finish(reply).at("/error/code").asText()).isEqualTo("certificate_failed");
        JsonNode status = sites.get(sites.org() + "/site-domains/" + reply.id()).path("status");
        assertThat(status.path("tls").asText()).isEqualTo("failed");
        assertThat(status.path("problem").asText()).isEqualTo("CAA forbids it");
        assertThat(sites.get(env)).isEqualTo(before);
    }

    @Test
    void aHostnameHasOneOwnerUntilItIsRemovedOrItsSiteIsDeleted() {
        hosts.onPlaybook("domain_add", _ -> WRONG_DNS);
        String other = sites.site("blog");
        String domain = added("one.test", false);
        assertThat(add(env, "ONE.test", false).code()).isEqualTo("hostname_taken");
        assertThat(add(other, "one.test", false).code()).isEqualTo("hostname_taken");
        assertThat(add(other, "{{ 7 * 7 }}.test", false).code()).isEqualTo("hostname_invalid");
        sites.succeed(client.delete(domain));
        sites.succeed(add(other, "one.test", false));
        sites.succeed(client.delete(
                sites.org() + "/sites/" + sites.get(other).path("site_id").asText() + "?skip_backup=true"));
        added("one.test", false);
    }

    @Test
    void accessIsAuditedWithoutItsSecrets() {
        hosts.onQuery(
                "login", _ -> json("{'url': 'http://a.test/vt-login#canary', 'user': 'admin', 'valid_seconds': 60}"));
        assertThat(client.post(env + "/login", EMPTY).json().path("url").asText())
                .endsWith("#canary");
        hosts.onQuery(
                "credentials",
                _ -> json(
                        "{'ssh_user': 'u', 'web_root': '/r', 'database_name': 'd', 'database': {'user': 'u', 'password': 'canary'}}"));
        assertThat(client.send("POST", env + "/credentials", null)
                        .json()
                        .path("ssh_host")
                        .asText())
                .isEqualTo("web1.test");
        hosts.onSend("wp", "{\"stdout\": \"b2s=\"}\n{\"exit_code\": 3}\n".getBytes(UTF_8));
        assertThat(client.post(env + "/wp", json("{'args': ['user', 'update', 'admin', '--user_pass=canary']}"))
                        .status())
                .isEqualTo(200);

        JsonNode audit = sites.await(
                sites.org() + "/audit?limit=200", page -> page.toString().contains("wp user update"));
        assertThat(audit.toString())
                .contains("site_envs.login", "site_envs.reveal_credentials")
                .doesNotContain("canary");
    }

    @Test
    void keysAreAddedOnceAndRemovedByComment() {
        String key = SshKeys.generate(new SecureRandom(), "laptop").publicKey();
        sites.succeed(client.post(env + "/ssh-keys", Json.object().put("public_key", key)));
        sites.succeed(client.post(env + "/ssh-keys", Json.object().put("public_key", key)));
        assertThat(hosts.requests("env_configure").getLast().at("/env/ssh_keys"))
                .hasSize(1);
        assertThat(client.post(env + "/ssh-keys", Json.object().put("public_key", "command=\"id\" " + key))
                        .code())
                .isEqualTo("invalid_argument");
        assertThat(client.post(env + "/ssh-keys/remove", json("{'key': 'desktop'}"))
                        .code())
                .isEqualTo("invalid_argument");
        sites.succeed(client.post(env + "/ssh-keys/remove", json("{'key': 'laptop'}")));
        assertThat(sites.get(env + "/ssh-keys").path("items")).isEmpty();
    }

    @Test
    void standardInputReachesWpCli() {
        hosts.onSend("wp_with_input", "{\"exit_code\": 0}\n".getBytes(UTF_8));
        ObjectNode command = json("{'args': ['db', 'query']}");
        String largest = Base64.getEncoder().encodeToString(new byte[4 << 20]);
        assertThat(client.post(env + "/wp", command.put("stdin", largest)).status())
                .isEqualTo(200);
        assertThat(hosts.requests("send wp_with_input")
                        .getLast()
                        .at("/params/stdin")
                        .asText())
                .hasSameSizeAs(largest);
        for (String invalid : List.of("AAAA" + largest, "SELECT 1", "YQ")) {
            assertThat(client.post(env + "/wp", command.put("stdin", invalid)).code())
                    .isEqualTo("invalid_argument");
        }
    }

    @Test
    void persistentDirectoriesAreValidatedAndInheritedByCopies() {
        for (String path :
                List.of("/etc", "a/../b", "a b", "wp-content", "wp-content/plugins", "wp-content/uploads/a")) {
            assertThat(client.patch(env + "/settings", json("{'persistent_dirs': ['" + path + "']}"))
                            .code())
                    .as(path)
                    .isEqualTo("invalid_argument");
        }
        sites.succeed(client.patch(env + "/settings", json("{'persistent_dirs': ['wp-content/invoices']}")));
        sites.staging(env, "staging");
        assertThat(hosts.requests("env_create")
                        .getLast()
                        .at("/env/persistent_dirs/0")
                        .asText())
                .isEqualTo("wp-content/invoices");
        sites.succeed(client.patch(env + "/settings", json("{'persistent_dirs': []}")));
        assertThat(hosts.requests("env_configure").getLast().at("/env/persistent_dirs"))
                .isEmpty();
    }

    @Test
    void trustedProxiesAreValidatedAndSentToTheHosts() {
        String settings = sites.org() + "/site-settings";
        for (String proxy : List.of("cdn.test", "10.1", "0.0.0.0/0", "192.0.2.0/33", "192.0.2.1;")) {
            assertThat(client.patch(settings, json("{'trusted_proxies': ['" + proxy + "']}"))
                            .code())
                    .as(proxy)
                    .isEqualTo("invalid_argument");
        }
        sites.succeed(client.patch(settings, json("{'trusted_proxies': ['192.0.2.7', '2001:db8::/48']}")));
        assertThat(hosts.requests("host_configure").getLast().at("/settings/trusted_proxies"))
                .hasSize(2);
    }

    @Test
    void aHostThatAnEarlierVersionConfiguredIsUpdated() {
        hosts.facts(FakeHosts.HEALTHY + "revision=0\n");
        server.restart();
        sites = new TestSites(server.operator(), sites.org(), hosts, sites.hostId());
        sites.await(sites.org() + "/jobs", page -> page.toString().contains("host_configure"));
    }

    @Test
    void onlyTheSettingsThatHostsStoreQueueAJob() {
        String settings = sites.org() + "/site-settings";
        assertThat(client.patch(settings, json("{'acme_email': 'ops@a.test'}")).status())
                .isEqualTo(200);
        sites.succeed(client.patch(settings, json("{'smtp_host': 'relay.test'}")));
        assertThat(hosts.requests("host_configure")
                        .getLast()
                        .at("/settings/smtp/host")
                        .asText())
                .isEqualTo("relay.test");
    }
}
