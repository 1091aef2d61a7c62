package dev.vt.control.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.apps.registry.RegistryFeature;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.server.launcher.JoinException;
import dev.vt.control.testing.RaftServers;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.kernel.Ids;
import dev.vt.kernel.Json;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a cluster of three servers, joined with tokens over mutual TLS, each with its own database. */
@Tag("cluster")
class RaftServersTest extends RaftServers {
    /** Such a server would replicate the log and get a vote, but could neither lead nor decrypt secrets. */
    @Test
    void aServerWithoutTheMasterKeyIsNotLetIn() throws Exception {
        Server first = founded("a");
        Path foreign = directory.resolve("foreign.key");
        MasterKeyFile.createIfAbsent(foreign, Ids.uuidV7(Clock.systemUTC(), new SecureRandom()), new SecureRandom());

        assertThatThrownBy(() -> enrolled("b", first, foreign))
                .isInstanceOf(JoinException.class)
                .hasMessageContaining("master key");
        assertThat(first.get("/v1/servers").path("items")).hasSize(1);

        enrolled("c", first, first.dataDir.resolve("master.key"));
        assertThat(first.get("/v1/servers").path("items").findValuesAsText("member"))
                .as("without a vote until the policy or an operator gives it one")
                .containsExactlyInAnyOrder("voter", "observer");
    }

    @Test
    void threeServersAndNothingElseSurviveTheLossOfOne() throws Exception {
        Server first = founded("a");
        Server second = joined("b", first);
        Server third = joined("c", first);
        await(
                "three voters",
                () -> first.get("/v1/servers").path("items").findValuesAsText("member").stream()
                                .filter("voter"::equals)
                                .count()
                        == 3);

        HttpResponse<String> made =
                second.send("POST", "/v1/orgs", Json.object().put("name", "via-follower"));
        assertThat(made.statusCode()).as("%s", made.body()).isEqualTo(201);
        long event = Json.parse(made.body()).at("/receipt/event_id").asLong();
        assertThat(third.get("/v1/orgs", "vt-min-event-id", Long.toString(event))
                        .toString())
                .as("S16")
                .contains("via-follower");
        assertThat(second.get("/v1/orgs", "vt-consistency", "linearizable").toString())
                .as("V11")
                .contains("via-follower");
        for (Server server : servers) {
            HttpResponse<String> verified = server.send("POST", "/v1/cluster/verify", null);
            assertThat(Json.parse(verified.body()).path("server_id").asText())
                    .as("each server, including a follower, verifies itself")
                    .isEqualTo(server.id);
        }

        for (Server server : servers) {
            HttpResponse<String> taken = server.send("POST", path(server) + "/snapshot", null);
            assertThat(taken.statusCode()).as("%s", taken.body()).isEqualTo(200);
            JsonNode snapshot = Json.parse(taken.body());
            assertThat(snapshot.path("server_id").asText()).isEqualTo(server.id);
            assertThat(snapshot.path("raft_index").asLong()).as("V8").isPositive();
        }
        assertThat(second.send("POST", path(third) + "/snapshot", null).statusCode())
                .as("each server truncates its own log")
                .isEqualTo(409);

        Server old = leader();
        old.close();
        Server left = servers.stream()
                .filter(server -> server.plane != null)
                .findFirst()
                .orElseThrow();
        await(
                "a new leader writes",
                () -> left.send("POST", "/v1/orgs", Json.object().put("name", "after"))
                                .statusCode()
                        == 201);
        old.start();
        await(
                "the old one follows",
                () -> old.store().events().head() >= leader().store().events().head());
        allEqual();
    }

    /** The group follows the operator's requests. A removed server is notified and then refused. */
    @Test
    void votesAndMembersChangeAsAnOperatorAsks() throws Exception {
        Server first = founded("a");
        Server second = joined("b", first);
        Server third = joined("c", first);
        await("three voters", () -> voters(first) == 3);

        assertThat(first.send("POST", path(second) + "/demote", Json.object()).statusCode())
                .isEqualTo(200);
        await("b has no vote", () -> voters(first) == 2 && !isVoter(first, second));
        assertThat(third.send("POST", path(second) + "/promote", Json.object()).statusCode())
                .isEqualTo(200);
        await("b has its vote back", () -> voters(first) == 3);

        Server next =
                servers.stream().filter(server -> !server.leads()).findFirst().orElseThrow();
        HttpResponse<String> handedOver = next.send("POST", path(next) + "/transfer-leadership", Json.object());
        assertThat(handedOver.statusCode()).as(handedOver.body()).isEqualTo(200);
        await("the requested server is the leader", next::leads);

        Server leader = leader();
        String left = leader.id;
        Server stays =
                servers.stream().filter(server -> server != leader).findFirst().orElseThrow();
        assertThat(leader.send("POST", path(leader) + "/leave", Json.object()).statusCode())
                .isEqualTo(200);
        await("the leader is out", () -> leader.running().hasLeft());
        HttpResponse<String> told = leader.send("GET", "/v1/servers", null);
        assertThat(told.statusCode()).as(told.body()).isEqualTo(503);
        assertThat(Json.parse(told.body()).path("code").asText()).isEqualTo("stale_server");
        await("two are left, and another leads", () -> voters(stays) == 2 && leader() != leader);
        leader.close();
        assertThatThrownBy(leader::start).isInstanceOf(DepartedException.class).hasMessageContaining(left);
        servers.remove(leader);
        leader.database.close();

        Server removed =
                servers.stream().filter(server -> !server.leads()).findFirst().orElseThrow();
        Server last = leader();
        HttpResponse<String> answer = last.send("DELETE", path(removed), null);
        assertThat(answer.statusCode())
                .as("two of two can be reached: %s", answer.body())
                .isEqualTo(200);
        await(
                "one is left",
                () -> voters(last) == 1
                        && last.running()
                                        .raftLog()
                                        .membership()
                                        .current()
                                        .members()
                                        .size()
                                == 1);
        await(
                "the other server is notified",
                () -> removed.send("GET", "/v1/servers", null).statusCode() == 503);
        assertThat(last.send("POST", "/v1/orgs", Json.object().put("name", "alone"))
                        .statusCode())
                .isEqualTo(201);
        HttpResponse<String> unsafe = last.send("POST", path(last) + "/leave", Json.object());
        assertThat(unsafe.statusCode()).as(unsafe.body()).isEqualTo(409);
        assertThat(Json.parse(unsafe.body()).path("code").asText()).isEqualTo("quorum_unsafe");
        removed.close();
        servers.remove(removed);
        removed.database.close();
        allEqual();
    }

    /** An unreachable voter is replaced after the configured time, here the minimum of one minute. */
    @Test
    void aFailedServerReturnsUnlessAnOperatorRemovedIt() throws Exception {
        Server first = founded("a");
        joined("b", first);
        joined("c", first);
        await("three voters", () -> voters(first) == 3);
        Server spare = joined("d", first);
        configure(first, 1, Json.object().put("remove_failed_after_seconds", 60));
        Server leader = leader();
        Server failed =
                servers.stream().filter(server -> server != leader).findFirst().orElseThrow();

        failed.close();
        await("the spare server votes", () -> voters(leader) == 3 && isVoter(leader, spare));
        assertThat(isVoter(leader, failed)).isFalse();
        assertThat(leader.send("GET", "/v1/orgs", null)
                        .headers()
                        .firstValue("Vt-Servers")
                        .orElseThrow()
                        .split(",", -1))
                .containsExactlyInAnyOrderElementsOf(servers.stream()
                        .map(server -> server.addresses().api().toString())
                        .toList());

        failed.start();
        await(
                "it accepts writes",
                () -> failed.send("POST", "/v1/orgs", Json.object().put("name", "after"))
                                .statusCode()
                        == 201);
        spare.close();
        await(
                "the spare server is removed",
                () -> leader.send("DELETE", path(spare), null).statusCode() == 200);
        await("the first one votes again", () -> voters(leader) == 3 && isVoter(leader, failed));

        spare.start();
        await(
                "the removed server reports it",
                () -> spare.send("GET", "/v1/servers", null).body().contains("no longer a member"));
        assertThat(spare.send("GET", "/readyz", null).body())
                .contains("removed")
                .doesNotContain("no leader");
        spare.close();
        servers.remove(spare);
        spare.database.close();
        allEqual();
        for (Server server : servers) {
            assertThat(server.dataDir.resolve(RegistryFeature.MISSING_BLOBS_FILE))
                    .hasContent("0");
        }
    }

    /** A server whose log diverges stops serving permanently, while the others continue. */
    @Test
    void aServerThatDiffersStopsServing() throws Exception {
        Server first = founded("a");
        joined("b", first);
        joined("c", first);
        await("three voters", () -> voters(first) == 3);
        Server leader = leader();
        Server wrong =
                servers.stream().filter(server -> server != leader).findFirst().orElseThrow();

        CompletableFuture<String> stream = wrong.stream("/v1/cluster/events/stream");
        CompletableFuture<String> watch = wrong.watch();
        corrupt(wrong);
        leader.send("POST", "/v1/orgs", Json.object().put("name", "after"));

        await("it does not serve", () -> {
            HttpResponse<String> answer = wrong.send("GET", "/v1/servers", null);
            return answer.statusCode() == 503
                    && Json.parse(answer.body()).path("code").asText().equals("state_diverged");
        });
        assertThat(stream.get(WITHIN.toSeconds(), TimeUnit.SECONDS))
                .as("a stream that was open")
                .contains("\"state_diverged\"");
        assertThat(watch.get(WITHIN.toSeconds(), TimeUnit.SECONDS))
                .as("the same over gRPC")
                .isEqualTo("state_diverged");
        assertThat(wrong.send("POST", "/v1/auth/login", Json.object()).statusCode())
                .isEqualTo(503);
        assertThat(wrong.send("GET", "/v2/", null).statusCode()).as("registry").isEqualTo(503);
        assertThat(wrong.send("GET", "/readyz", null).statusCode()).isEqualTo(503);
        await(
                "the cluster shows it",
                () -> leader.get("/v1/cluster").path("conditions").findValuesAsText("server_id").stream()
                        .anyMatch(wrong.id::equals));
        assertThat(leader.send("POST", "/v1/orgs", Json.object().put("name", "still"))
                        .statusCode())
                .isEqualTo(201);
        wrong.close();
        assertThatThrownBy(wrong::start).isInstanceOf(DivergedException.class);
    }

    /** Divergence is also detected when the logs match but a view row differs. */
    @Test
    void aServerWithAnotherRowStopsServing() throws Exception {
        Server first = founded("a");
        joined("b", first);
        joined("c", first);
        await("three voters", () -> voters(first) == 3);
        Server leader = leader();
        AtomicInteger orgs = new AtomicInteger();
        await("views are compared", () -> {
            leader.send("POST", "/v1/orgs", Json.object().put("name", "org-" + orgs.incrementAndGet()));
            return !comparedViews().isEmpty();
        });
        allEqual();
        Server wrong =
                servers.stream().filter(server -> server != leader).findFirst().orElseThrow();

        PostgresAddress address = wrong.database.address();
        try (Connection connection = DriverManager.getConnection(address.url(), address.user(), address.password());
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("UPDATE live.orgs SET name = 'other' WHERE name = 'acme'"))
                    .isEqualTo(1);
        }

        await("it does not serve", () -> {
            leader.send("POST", "/v1/orgs", Json.object().put("name", "org-" + orgs.incrementAndGet()));
            HttpResponse<String> answer = wrong.send("GET", "/v1/servers", null);
            return answer.statusCode() == 503
                    && Json.parse(answer.body()).path("code").asText().equals("state_diverged");
        });
        for (Server server : servers) {
            assertThat(server.send("GET", "/readyz", null).statusCode()).isEqualTo(server == wrong ? 503 : 200);
        }
    }

    /** Corrupts the hash of the head event, which changes every later hash in the chain. */
    private static void corrupt(Server server) throws SQLException {
        PostgresAddress address = server.database.address();
        try (Connection connection = DriverManager.getConnection(address.url(), address.user(), address.password());
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("UPDATE log.log_head SET chain_hash = sha256('wrong')"))
                    .isEqualTo(1);
        }
    }

    private boolean isVoter(Server at, Server server) {
        return at.get(path(server)).path("member").asText().equals("voter");
    }

    private String path(Server server) {
        return "/v1/servers/" + server.id;
    }
}
