package dev.vt.control.cluster.time;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** After each test, the fixture verifies the hash chain and that a replay produces the corrected views. */
class WrongClockTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @RegisterExtension
    final TestServer server = TestServer.still();

    @Test
    void aStartWithAWrongClockDeletesNothingAndIsUndone() {
        String volume = deletedVolume();
        server.restartAfter(YEAR);
        TestClient recovered = recover();
        assertThat(verdict(recovered)).isEqualTo("warn");
        assertThat(reconcile("volume-hold") + reconcile("retention")).isZero();
        String during = project(recovered, "during").id();

        server.advance(YEAR.negated());
        assertThat(confirm(recovered).code()).isEqualTo("invalid_state");
        TestNode.await("a request to restart", () -> server.control().failure().isPresent());
        server.restartAfter(Duration.ZERO);

        assertThat(verdict(server.operator())).isEqualTo("ok");
        assertThat(server.operator().post(volume + "/undelete", Json.object()).status())
                .isEqualTo(200);
        assertThat(project(server.operator(), "after").id()).isGreaterThan(during);
        assertThat(server.operator().get(org() + "/projects").json().findValuesAsText("created_at"))
                .hasSize(2)
                .allSatisfy(at -> assertThat(Instant.parse(at)).isBefore(server.now()));
    }

    @Test
    void afterALongOutageDeletionsWaitForTheConfirmation() {
        deletedVolume();
        String user = server.operator()
                .post("/v1/users", Json.object().put("email", "new@example.com"))
                .id();
        server.restartAfter(Duration.ofDays(400));
        TestClient recovered = recover();
        assertThat(server.operator().get("/v1/orgs").code()).isEqualTo("token_expired");
        assertThat(recovered
                        .post("/v1/users/" + user + "/invite", Json.object())
                        .receiptStatus())
                .isEqualTo("applied");
        assertThat(reconcile("volume-hold")).isZero();

        assertThat(confirm(recovered).receiptStatus()).isEqualTo("applied");

        assertThat(verdict(recovered)).isEqualTo("ok");
        assertThat(reconcile("volume-hold")).isOne();
        assertThat(server.operator().get("/v1/orgs").code()).isEqualTo("unauthorized");
        assertThat(confirm(recovered).receiptStatus()).isEqualTo("unchanged");
    }

    @Test
    void aHoldEndsWithoutAnOperator() {
        server.bootstrapped();
        server.restartAfter(Duration.ofHours(25));
        server.restartAfter(Duration.ofHours(23));
        assertThat(verdict(server.operator())).isEqualTo("warn");
        server.restartAfter(Duration.ofHours(3));
        assertThat(verdict(server.operator())).isEqualTo("ok");
    }

    @Test
    void aLogWithAFutureTimeIsRepairedAndKeepsItsHistory() {
        Shop shop = Shop.on(server);
        server.operator()
                .ifMatch(0)
                .put(
                        "/v1/cluster/config",
                        Json.parse("{\"document\":{\"network\":{\"ipv4_pool\":[\"192.0.2.0/28\"]}}}"));
        server.operator().send("PUT", shop.env() + "/ipv4", null);
        YearMonth first = Months.of(server.now());
        server.advance(Duration.between(server.now(), Months.end(first)).plusDays(1));
        project(server.operator(), "closes-the-month");
        JsonNode closed = statement(server.operator(), first);
        assertThat(closed.findValues("quantity")).hasSize(1);

        // The clock is not guarded yet, as in earlier releases.
        server.advance(YEAR);
        assertThat(recover().delete(shop.env() + "/ipv4").receiptStatus()).isEqualTo("applied");
        Duration cooldown = cooldownLeft();
        server.restartAfter(YEAR.negated());
        TestClient recovered = recover();
        assertThat(verdict(recovered)).isEqualTo("fail");
        assertThat(acceptInvitation(recovered, "one@example.com")).isNotEqualTo(200);
        List<StoredEvent> events = server.control().store().events(0, 1000);

        assertThat(confirm(recovered).receiptStatus()).isEqualTo("applied");

        assertThat(verdict(recovered)).isEqualTo("ok");
        assertThat(acceptInvitation(recovered, "two@example.com")).isEqualTo(200);
        assertThat(server.control().store().events(0, events.size())).isEqualTo(events);
        assertThat(cooldownLeft()).isCloseTo(cooldown, Duration.ofMinutes(1));
        assertThat(statement(recovered, first)).isEqualTo(closed);
        assertThat(statement(recovered, first.plusMonths(1)).required("closed").asBoolean())
                .isFalse();
        server.restartAfter(Duration.ofDays(35));
        assertThat(statement(recover(), first.plusMonths(2)).findValues("quantity"))
                .isEmpty();
    }

    @Test
    void aClockThatIsBehindCannotReopenAMonth() {
        server.bootstrapped();
        server.restartAfter(Duration.ofDays(-40));
        assertThat(confirm(server.operator()).toString()).contains("probably behind");
        assertThat(verdict(server.operator())).isEqualTo("fail");
    }

    @Test
    void anIgnoredJumpIsSharedWithTheOtherServers() {
        server.bootstrapped();
        server.restartAfter(Duration.ZERO);
        String id = server.operator()
                .get("/v1/cluster/doctor")
                .json()
                .path("server_id")
                .asText();
        server.advance(YEAR);
        TestNode.await(
                "the record",
                () -> IgnoredJumps.of(server.control().store(), id).isPresent());
        assertThat(verdict(server.operator())).isEqualTo("fail");
        assertThat(IgnoredJumps.of(server.control().store(), id).orElseThrow().size())
                .isCloseTo(YEAR, Duration.ofMinutes(1));
    }

    private String org() {
        return "/v1/orgs/" + server.orgId();
    }

    private String deletedVolume() {
        try (TestNode node = TestNode.on(server, "worker")) {
            TestNode.await("an active node", () -> {
                reconcile("node-monitor");
                return server.operator()
                        .get("/v1/nodes/" + node.id())
                        .json()
                        .path("state")
                        .asText()
                        .equals("active");
            });
            String path = org() + "/volumes/"
                    + server.operator()
                            .post(
                                    org() + "/volumes",
                                    Json.object().put("name", "data").put("size_bytes", 1L << 30))
                            .id();
            assertThat(server.operator().delete(path).status()).isEqualTo(200);
            return path;
        }
    }

    private TestReply project(TestClient client, String name) {
        return client.post(org() + "/projects", Json.object().put("name", name));
    }

    private JsonNode statement(TestClient client, YearMonth month) {
        TestReply reply = client.get(org() + "/statement?month=" + month);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
        return reply.json();
    }

    private Duration cooldownLeft() {
        Instant until = server.control()
                .store()
                .read(handle -> handle.select("SELECT cooldown_until FROM ipv4_addresses")
                        .mapTo(Instant.class)
                        .one());
        return Duration.between(server.now(), until);
    }

    private int acceptInvitation(TestClient operator, String email) {
        String invitation = operator.post("/v1/users", Json.object().put("email", email))
                .json()
                .required("secret")
                .asText();
        return server.anonymous()
                .post(
                        "/v1/auth/invitations/accept",
                        Json.object().put("token", invitation).put("password", "a long enough password"))
                .status();
    }

    private int reconcile(String name) {
        return server.control().reconcilers().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow()
                .reconcile()
                .changed();
    }

    private static TestReply confirm(TestClient client) {
        return client.send("POST", "/v1/cluster/clock/confirm", null);
    }

    private static String verdict(TestClient client) {
        return client.get("/v1/cluster/doctor")
                .json()
                .required("items")
                .valueStream()
                .filter(check -> check.path("name").asText().equals("clocks"))
                .findFirst()
                .orElseThrow()
                .path("verdict")
                .asText();
    }

    private TestClient recover() {
        String code = TokenSecrets.next(TokenSecrets.BOOTSTRAP, new SecureRandom());
        try {
            Path file = Files.writeString(server.dataDir().resolve("recovery-code"), code);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            Files.setLastModifiedTime(file, FileTime.from(server.now()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        TestReply reply = server.anonymous()
                .post(
                        "/v1/bootstrap",
                        Json.object().put("code", code).put("org_name", "acme").put("email", "owner@example.com"));
        return server.with(reply.json().required("secret").asText());
    }
}
