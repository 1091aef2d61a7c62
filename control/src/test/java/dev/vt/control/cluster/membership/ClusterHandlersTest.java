package dev.vt.control.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Ids;
import dev.vt.kernel.Json;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClusterHandlersTest {
    @RegisterExtension
    final TestServer server = TestServer.still();

    private TestClient operator;

    @BeforeEach
    void signIn() {
        operator = server.operator();
    }

    @Test
    void aNewClusterHasAPrefixAServerAndALeader() {
        JsonNode cluster = operator.get("/v1/cluster").json();

        assertThat(cluster.path("ipv6_prefix").asText()).matches("fd[0-9a-f]{2}:[0-9a-f]{4}:[0-9a-f]{4}::/48");
        assertThat(cluster.path("leader_epoch").asInt()).isEqualTo(1);
        JsonNode servers = operator.get("/v1/servers").json().path("items");
        assertThat(servers).hasSize(1);
        assertThat(servers.get(0).path("id")).isEqualTo(cluster.path("leader_id"));
    }

    @Test
    void aServerThatLeavesDirectModeRecordsItsAddressesOnce() {
        var store = server.control().store();
        Servers servers = new Servers(store);
        Servers.Server before = servers.live().getFirst();
        assertThat(before.addresses()).isEmpty();
        List<String> addresses = List.of("https://192.0.2.1:8440", "grpc://192.0.2.1:8441", "raft://192.0.2.1:8442");
        Clock clock = Clock.fixed(server.now(), ZoneOffset.UTC);
        AddressAnnouncer announcer = new AddressAnnouncer(
                new LeaderTerm.Self(before.id(), before.name(), addresses, "0"),
                store,
                new Clusters(store),
                servers,
                clock,
                Ids.uuidV7(clock, new SecureRandom()));

        assertThat(announcer.announce()).isTrue();
        assertThat(announcer.announce()).isTrue();

        Servers.Server after = servers.live().getFirst();
        assertThat(after.addresses().map(ServerAddresses::wire)).contains(addresses);
        assertThat(after.version()).isEqualTo(before.version() + 1);
    }

    @Test
    void aRestartIsANewEpochOfTheSameCluster() {
        JsonNode before = operator.get("/v1/cluster").json();

        server.restart();

        JsonNode after = server.operator().get("/v1/cluster").json();
        assertThat(after.path("id")).isEqualTo(before.path("id"));
        assertThat(after.path("leader_epoch").asInt()).isEqualTo(2);
    }

    @Test
    void directModeRefusesMembershipAndLeadershipChanges() {
        JsonNode cluster = operator.get("/v1/cluster").json();
        assertThat(cluster.path("server_id")).isEqualTo(cluster.path("leader_id"));
        String path = "/v1/servers/" + cluster.path("server_id").asText();

        assertThat(operator.send("DELETE", path, null).code()).isEqualTo("quorum_unsafe");
        assertThat(operator.post(path + "/leave", Json.object()).code()).isEqualTo("quorum_unsafe");
        assertThat(operator.post(path + "/promote", Json.object()).code()).isEqualTo("not_supported");
        assertThat(operator.post(path + "/demote", Json.object()).code()).isEqualTo("not_supported");
        assertThat(operator.post(path + "/transfer-leadership", Json.object()).code())
                .isEqualTo("not_supported");
        assertThat(operator.post("/v1/servers/srv_00000000000000000000000000/demote", Json.object())
                        .code())
                .isEqualTo("not_found");
        assertThat(operator.get(path).json().path("voter_eligible").asBoolean()).isTrue();
    }

    @Test
    void theZoneOfAServerIsSetAndCleared() {
        String path = "/v1/servers/"
                + operator.get("/v1/cluster").json().path("server_id").asText();
        assertThat(operator.get(path).json().path("zone").asText()).isEmpty();

        assertThat(operator.patch(path, Json.object().put("zone", "rack-1")).receiptStatus())
                .isEqualTo("applied");
        assertThat(operator.get(path).json().path("zone").asText()).isEqualTo("rack-1");
        assertThat(operator.patch(path, Json.object().put("zone", "rack-1")).receiptStatus())
                .isEqualTo("unchanged");
        assertThat(operator.patch(path, Json.object().put("zone", "rack 1")).code())
                .isEqualTo("invalid_argument");
        assertThat(operator.patch(path, Json.object().put("zone", "")).receiptStatus())
                .isEqualTo("applied");
        assertThat(operator.get(path).json().path("zone").asText()).isEmpty();
    }

    @Test
    void inDirectModeThereIsNoLogToPurge() {
        String path = "/v1/servers/"
                + operator.get("/v1/cluster").json().path("server_id").asText();
        assertThat(operator.send("POST", path + "/snapshot", null).code()).isEqualTo("not_supported");
        assertThat(operator.send("POST", "/v1/servers/srv_00000000000000000000000000/snapshot", null)
                        .code())
                .isEqualTo("not_found");
    }

    @Test
    @Tag("matrix")
    void everyViewIsRebuiltUnderWrites() throws InterruptedException {
        String org = "/v1/orgs/" + server.orgId();
        operator.post(org + "/projects", Json.object().put("name", "web"));
        JsonNode views = operator.get("/v1/cluster/views").json().path("items");
        assertThat(views).isNotEmpty();

        AtomicInteger written = new AtomicInteger(1);
        for (JsonNode view : views) {
            AtomicBoolean done = new AtomicBoolean();
            Thread writer = Thread.ofVirtual().start(() -> {
                // Every rebuild replays all earlier writes, so spread a few of them over the time that it takes.
                for (int i = 0; i == 0 || i < 8 && !done.get(); i++) {
                    operator.post(org + "/projects", Json.object().put("name", "p-" + written.getAndIncrement()));
                    LockSupport.parkNanos(Duration.ofMillis(40).toNanos());
                }
            });
            String path = "/v1/cluster/views/" + view.path("name").asText();
            assertThat(operator.send("POST", path + "/rebuild", null).status()).isEqualTo(200);
            assertThat(operator.send("POST", path + "/verify", null)
                            .json()
                            .path("clean")
                            .asBoolean())
                    .isTrue();
            done.set(true);
            writer.join();
        }

        assertThat(written.get()).isGreaterThan(views.size());
        assertThat(operator.get(org + "/projects?limit=200").json().path("items"))
                .hasSize(Math.min(200, written.get()));
        assertThat(operator.send("POST", "/v1/cluster/verify", null)
                        .json()
                        .path("clean")
                        .asBoolean())
                .isTrue();
        assertThat(operator.send("POST", "/v1/cluster/views/nothing/rebuild", null)
                        .code())
                .isEqualTo("not_found");
    }
}
