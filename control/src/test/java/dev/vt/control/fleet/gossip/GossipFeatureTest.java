package dev.vt.control.fleet.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.Membership;
import dev.vt.api.proto.ToNode;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestStream;
import dev.vt.gossip.Addresses;
import dev.vt.gossip.Gossip;
import dev.vt.gossip.GossipKey;
import dev.vt.gossip.HealthEndpoint;
import dev.vt.gossip.PingTiming;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs a server with gossip against a scripted agent that has a real gossip member and health endpoint. */
@SuppressWarnings("NullAway.Init")
class GossipFeatureTest {
    private static final String KEYS = "/v1/cluster/gossip-keys";

    @RegisterExtension
    static final TestServer server = new TestServer();

    private final InetAddress host = InetAddress.getLoopbackAddress();
    private final Gossip gossip = new Gossip(List.of(0));
    private TestMember node;
    private TestStream<FromNode, ToNode> link;
    private HealthEndpoint health;
    private Membership membership;

    /** Sends a heartbeat, and applies what the server sends until it has confirmed that heartbeat. */
    private void exchange() {
        link.send(FromNode.newBuilder()
                .setHeartbeat(TestMember.heartbeat().getHeartbeat().toBuilder()
                        .setReportedAt(server.now().toString())
                        .setGossipPort(gossip.address()
                                .map(address -> address.getPort())
                                .orElse(0))
                        .setHealthPort(health.port())
                        .setGossipKeyRevision(membership.getGossipKeyRevision())
                        .setRestarting(true))
                .build());
        for (ToNode message = link.next(); !message.hasPing(); message = link.next()) {
            membership = message.hasMembership() ? message.getMembership() : membership;
        }
        if (membership.getGossipKeysCount() > 0) {
            gossip.reconcile(
                    new Gossip.Self(node.identity().getClusterId(), node.id(), host, "0.1.0", ""),
                    membership.getGossipKeysList().stream()
                            .map(key -> GossipKey.decode(key.toByteArray()))
                            .toList(),
                    membership.getGossipSeedsList().stream()
                            .map(seed -> new Gossip.Seed(seed.getId(), Addresses.parse(seed.getAddress())))
                            .toList(),
                    PingTiming.of(membership.getGossipPoolSize(), membership.getSpansRegions()));
        }
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        Instant deadline = Instant.now().plusSeconds(90);
        while (!condition.getAsBoolean()) {
            assertThat(Instant.now()).as(what).isBefore(deadline);
            Thread.sleep(200);
            exchange();
        }
    }

    private TestMember enrollOnLoopback() {
        try (TestMember stranger = TestMember.stranger(server)) {
            return stranger.as(stranger.enroll(
                    TestMember.request("node", TestMember.token(server, "node"), "one", stranger.pair()).toBuilder()
                            .clearAddresses()
                            .addAddresses(host.getHostAddress())
                            .build()));
        }
    }

    private JsonNode get(String path) {
        return server.operator().get(path).json();
    }

    @Test
    void aNodeReceivesTheKeysJoinsIsProbedAndFollowsARotation() throws Exception {
        assertThat(get("/v1/cluster/members").path("problem").asText()).isEqualTo("gossip has not started yet");
        assertThat(get(KEYS).path("items")).isEmpty();
        try (TestMember enrolled = enrollOnLoopback();
                HealthEndpoint endpoint = HealthEndpoint.start(host, List.of(0), enrolled.id());
                gossip) {
            node = enrolled;
            health = endpoint;
            server.control().startGossip(host.getHostAddress());
            link = node.link();
            link.send(FromNode.newBuilder()
                    .setHello(TestMember.helloMessage(node.id(), "").toBuilder().setTakesMembership(true))
                    .build());
            membership = link.next().getMembership();
            assertThat(membership.getHeartbeatSeconds()).isEqualTo(5);

            String path = "/v1/nodes/" + node.id();
            await("gossip", () -> get(path).at("/signals/gossip").asText().equals("alive"));
            await("the probe", () -> get(path).at("/signals/probe").asText().equals("ok"));
            assertThat(get(path).at("/signals/heartbeat").asText()).isEqualTo("restarting");
            assertThat(get("/v1/cluster/members").path("items").findValuesAsText("state"))
                    .containsExactly("alive", "alive");
            assertThat(get("/v1/cluster/doctor").path("items").findValuesAsText("name"))
                    .contains("ports", "backups", "redundancy");

            byte[] first = membership.getGossipKeys(0).substring(Integer.BYTES).toByteArray();
            assertThat(server.operator().send("POST", KEYS + "/rotate", null).status())
                    .isEqualTo(200);
            assertThat(server.operator().send("POST", KEYS + "/rotate", null).code())
                    .isEqualTo("rotation_in_progress");
            assertThat(get(KEYS).path("awaited")).extracting(JsonNode::asText).containsExactly("one");
            await("the rotation", () -> {
                server.advance(Duration.ofMillis(700));
                return membership.getGossipKeyRevision() == 4;
            });
            assertThat(get(KEYS).path("items")).hasToString("[{\"id\":2,\"primary\":true}]");
            assertThat(get(path).at("/signals/gossip").asText()).isEqualTo("alive");
            assertThat(server.everyColumn())
                    .doesNotContain(
                            HexFormat.of().formatHex(first), Base64.getEncoder().encodeToString(first));
        }
    }
}
