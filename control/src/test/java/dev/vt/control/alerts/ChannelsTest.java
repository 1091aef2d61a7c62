package dev.vt.control.alerts;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Channels and deliveries. Each test has an org of its own. */
class ChannelsTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final Receiver receiver = new Receiver();
    private static final Monitor monitor = new Monitor(server);

    private String org;
    private String channels;

    @BeforeEach
    void allowTheReceiver() {
        org = "/v1/orgs/" + server.orgId();
        channels = org + "/alert-channels";
        allow(receiver.authority());
    }

    @AfterAll
    static void stopReceiver() {
        receiver.close();
    }

    private static void allow(String host) {
        ObjectNode config = Json.object();
        config.putObject("document")
                .putObject("alerts")
                .putArray("private_hosts")
                .add(host);
        long revision = server.operator()
                .get("/v1/cluster/config")
                .json()
                .path("resource_version")
                .asLong();
        TestReply reply = server.operator().ifMatch(revision).put("/v1/cluster/config", config);
        assertThat(reply.status()).as("%s", reply).isEqualTo(200);
    }

    private String create(ObjectNode body) {
        TestReply reply = server.operator().post(channels, body);
        assertThat(reply.status()).as("%s", reply).isEqualTo(201);
        return reply.id();
    }

    /** Returns the error of a test message, or the empty string. */
    private String test(String channelId) {
        JsonNode notification = server.operator()
                .send("POST", channels + "/" + channelId + "/test", null)
                .resource();
        assertThat(notification.path("attempts")).hasSize(1);
        return notification.at("/attempts/0/error").asText();
    }

    /** Opens an alert with the severity error, and returns what resolves it. */
    private static Runnable failDeploy() {
        Shop shop = Shop.on(server);
        String manifest = Shop.MANIFEST.substring(0, Shop.MANIFEST.indexOf("[[routes]]"));
        server.fail(shop.deployed("one", manifest), "<!channel>");
        monitor.runFor(20);
        return () -> {
            assertThat(server.operator().delete(shop.env()).status()).isBetween(200, 202);
            monitor.runFor(30);
        };
    }

    @Test
    void aWebhookIsSignedAndItsSecretsAreNotStoredInPlainText() throws GeneralSecurityException {
        TestReply created = server.operator()
                .post(channels, receiver.channel("webhook", "signed").put("url", receiver.url("/url-canary")));
        String key = created.json().path("secret").asText().substring("whsec_".length());

        assertThat(test(created.id())).isEmpty();

        Receiver.Request request = receiver.at("/url-canary").getFirst();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Base64.getDecoder().decode(key), "HmacSHA256"));
        String signed = request.header("webhook-id") + "." + request.header("webhook-timestamp") + "." + request.body();
        assertThat(request.header("webhook-signature"))
                .isEqualTo("v1,"
                        + Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8))));
        assertThat(request.json().path("type").asText()).isEqualTo("alert.test");
        assertThat(server.everyColumn() + server.operator().get(channels)).doesNotContain("url-canary", key);
    }

    @Test
    void anOrgReachesAPrivateAddressOnlyWhileItIsAllowed() {
        String id = create(receiver.channel("webhook", "guarded"));
        allow("other.test");

        assertThat(test(id)).contains("has a private address", "alerts.private_hosts");
        assertThat(server.operator()
                        .post(channels, receiver.channel("slack", "second"))
                        .toString())
                .contains("has a private address");
        assertThat(server.operator().post(channels, mail("127.0.0.1", 25)).toString())
                .contains("has a private address");
        assertThat(receiver.at("/guarded")).isEmpty();
    }

    @Test
    void aRedirectIsNotFollowed() {
        receiver.answer("/moved", 307);

        assertThat(test(create(receiver.channel("webhook", "moved")))).contains("HTTP status 307");
        assertThat(receiver.at("/redirected")).isEmpty();
    }

    @Test
    void aFailedDeliveryIsRepeatedWithTheSameIdBeforeTheResolutionIsSent() {
        String id = create(receiver.channel("webhook", "flaky"));
        receiver.answer("/flaky", 503);
        failDeploy().run();
        await("an attempt", () -> monitor.notifications(org, id).getFirst().has("retry_at"));
        assertThat(monitor.notifications(org, id).getLast().path("attempts")).isEmpty();

        receiver.answer("/flaky", 200);
        server.advance(Duration.ofMinutes(2));
        monitor.awaitDelivery(org, id);

        List<Receiver.Request> requests = receiver.at("/flaky");
        assertThat(requests.getLast().json().path("type").asText()).isEqualTo("alert.resolved");
        JsonNode opened = monitor.notifications(org, id).getFirst();
        assertThat(requests.subList(0, requests.size() - 1))
                .hasSizeGreaterThan(1)
                .hasSize(opened.path("attempts").size())
                .allMatch(request ->
                        request.header("webhook-id").equals(opened.path("id").asText()));
        assertThat(opened.at("/attempts/0/error").asText()).contains("HTTP status 503");
    }

    @Test
    void aNewChannelReceivesTheOpenAlertsOfItsOrgOnly() {
        failDeploy();
        String other = "/v1/orgs/"
                + server.operator()
                        .post("/v1/orgs", Json.object().put("name", "other"))
                        .id();
        String elsewhere = server.operator()
                .post(other + "/alert-channels", receiver.channel("slack", "elsewhere"))
                .id();
        String id = create(receiver.channel("slack", "late"));

        monitor.runFor(10);
        monitor.awaitDelivery(org, id);

        assertThat(receiver.at("/late"))
                .singleElement()
                .satisfies(request -> assertThat(request.json().path("text").asText())
                        .contains(
                                "ERROR: shop/prod: the last deploy failed",
                                "&lt;!channel&gt;",
                                "Next step: vt deploys describe"));
        assertThat(monitor.notifications(other, elsewhere)).isEmpty();
        String alert = server.operator()
                .get(org + "/alerts?state=open")
                .json()
                .at("/items/0/id")
                .asText();
        assertThat(server.operator().get(org + "/alerts/" + alert).status()).isEqualTo(200);
        assertThat(server.operator().get(other + "/alerts/" + alert).status()).isEqualTo(404);
        assertThat(server.operator().get("/v1/cluster/alerts/" + alert).status())
                .isEqualTo(404);
    }

    @Test
    void aChannelForErrorsReceivesNoWarning() {
        String errors = create(receiver.channel("webhook", "errors").put("min_severity", "error"));
        String warnings = create(receiver.channel("webhook", "warnings"));
        String broken = create(receiver.channel("webhook", "broken"));
        receiver.answer("/broken", 500);
        IntStream.range(0, 3).forEach(_ -> test(broken));

        monitor.runFor(20);

        assertThat(monitor.notifications(org, warnings)).hasSize(1);
        assertThat(monitor.notifications(org, errors)).isEmpty();
        assertThat(monitor.notifications(org, broken))
                .allMatch(each -> each.path("kind").asText().equals("test"));
    }

    private static ObjectNode mail(String host, int port) {
        ObjectNode body =
                Json.object().put("name", "mail").put("type", "email").put("smtp_password", "password-canary");
        body.putObject("email")
                .put("from", "vt@example.com")
                .put("smtp_host", host)
                .put("smtp_port", port)
                .put("smtp_security", "starttls")
                .put("smtp_username", "vt")
                .putArray("to")
                .add("ops@example.com");
        return body;
    }

    @Test
    void theSmtpPasswordIsNotSentToAnotherServer() {
        allow("127.0.0.0/8");
        String channel = channels + "/" + create(mail("127.0.0.1", 2525));

        ObjectNode moved = Json.object().set("email", mail("127.0.0.2", 2525).path("email"));
        assertThat(server.operator().patch(channel, moved).toString()).contains("smtp_password", "is required");
        assertThat(server.operator()
                        .patch(channel, moved.put("smtp_password", "other"))
                        .resource()
                        .path("host")
                        .asText())
                .isEqualTo("127.0.0.2");
        assertThat(server.everyColumn()).doesNotContain("password-canary");
    }

    @Test
    void invalidChannelsAreRefused() {
        create(receiver.channel("webhook", "taken"));
        ObjectNode twoLines = mail("127.0.0.1", 25);
        twoLines.withObjectProperty("email").put("from", "vt@example.com, other@example.com");
        ObjectNode plain = mail("127.0.0.1", 25);
        plain.withObjectProperty("email").put("smtp_security", "none");

        Map.of(
                        receiver.channel("slack", "taken"),
                        "name_taken",
                        receiver.channel("heartbeat", "beat"),
                        "belongs to the cluster",
                        receiver.channel("email", "mail"),
                        "does not apply to an e-mail channel",
                        receiver.channel("webhook", "file").put("url", "ftp://127.0.0.1/x"),
                        "must be an http:// or https:// URL",
                        twoLines,
                        "must be an address",
                        plain,
                        "so that the password is encrypted")
                .forEach((body, error) -> assertThat(
                                server.operator().post(channels, body).toString())
                        .contains(error));
    }

    @Test
    void theHeartbeatIsSentAndAStalledMonitorIsNoticed() {
        monitor.runFor(0);
        String id = server.operator()
                .post("/v1/cluster/alert-channels", receiver.channel("heartbeat", "alive"))
                .id();

        await(
                "a heartbeat",
                () -> server.operator()
                        .get("/v1/cluster/alert-channels/" + id)
                        .json()
                        .has("health"));
        assertThat(receiver.at("/alive")).allMatch(request -> request.method().equals("GET"));
        assertThat(monitor.notifications("/v1/cluster", id)).isEmpty();
        // Holding the monitor's lock stalls it.
        synchronized (server.control().alertMonitor()) {
            assertThat(server.control().alertMonitor().isCurrent()).isTrue();
            server.advance(Duration.ofMinutes(1));
            assertThat(server.control().alertMonitor().isCurrent()).isFalse();
        }
    }

    @Test
    void resolvedAlertsExpireAndTheChannelsOfADeletedOrgAreDeleted() {
        String id = create(receiver.channel("webhook", "expiring"));
        failDeploy().run();
        monitor.awaitDelivery(org, id);
        assertThat(server.operator().get(org + "/alerts?state=resolved").json().path("items"))
                .hasSize(1);

        server.advance(Duration.ofDays(31));
        allow("expired.test");
        await(
                "no alert",
                () -> server.operator()
                        .get(org + "/alerts")
                        .json()
                        .path("items")
                        .isEmpty());
        assertThat(monitor.notifications(org, id)).isEmpty();

        allow(receiver.authority());
        String other = "/v1/orgs/"
                + server.operator()
                        .post("/v1/orgs", Json.object().put("name", "closing"))
                        .id();
        String orphan = server.operator()
                .post(other + "/alert-channels", receiver.channel("webhook", "orphan"))
                .id();
        assertThat(server.control().store().side("alert_channel_secret", orphan))
                .isPresent();
        assertThat(server.operator().delete(other).status()).isEqualTo(200);
        await(
                "no secret",
                () -> server.control()
                        .store()
                        .side("alert_channel_secret", orphan)
                        .isEmpty());
    }
}
