package dev.vt.agent.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.vt.agent.actor.Timeline;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.SimNode;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.proto.Heartbeat;
import dev.vt.api.proto.MemberAddress;
import dev.vt.api.proto.Membership;
import dev.vt.api.proto.ToNode;
import dev.vt.gossip.Addresses;
import dev.vt.gossip.Gossip;
import dev.vt.gossip.GossipKey;
import dev.vt.gossip.HealthProbe;
import dev.vt.gossip.PingTiming;
import dev.vt.gossip.ProbeResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMembershipTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private static final GossipKey KEY = new GossipKey(1, new byte[GossipKey.BYTES]);

    private FakeServer configured;
    private FakeServer added;
    private SimNode node;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        configured = new FakeServer();
        added = new FakeServer();
        node = new SimNode(directory, configured, Timeline.system());
        node.start();
    }

    @AfterEach
    void stop() {
        node.close();
        configured.close();
        added.close();
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        Instant deadline = Instant.now().plusSeconds(60);
        while (!condition.getAsBoolean()) {
            assertThat(Instant.now()).as(what).isBefore(deadline);
            Thread.sleep(20);
        }
    }

    private static MemberAddress member(String id, String address) {
        return MemberAddress.newBuilder().setId(id).setAddress(address).build();
    }

    private void send(Membership.Builder membership) {
        configured.send(ToNode.newBuilder()
                .setMembership(membership.setServerId("srv_1"))
                .build());
    }

    @Test
    void aServerAddedLaterIsDialledAndTheConfiguredOneIsNotDialledTwice() throws Exception {
        send(Membership.newBuilder()
                .addServers(member("srv_1", "localhost:" + configured.address().port()))
                .addServers(member("srv_2", added.address().toString())));

        await("the added server", () -> !added.heartbeats.isEmpty());
        assertThat(configured.hellos).hasSize(1);
    }

    @Test
    void anAgentWithoutAServerFindsOneThroughGossip() throws Exception {
        try (Gossip peer = new Gossip(List.of(0))) {
            peer.reconcile(
                    new Gossip.Self(
                            Workloads.CLUSTER,
                            "srv_2",
                            HOST,
                            "1",
                            added.address().toString()),
                    List.of(KEY),
                    List.of(),
                    PingTiming.of(3, false));
            send(Membership.newBuilder()
                    .setAdvertisedAddress(HOST.getHostAddress())
                    .addGossipKeys(ByteString.copyFrom(KEY.encoded()))
                    .setGossipKeyRevision(7)
                    .addGossipSeeds(
                            member("srv_2", Addresses.text(peer.address().orElseThrow()))));
            await("the ports", () -> configured.heartbeats.stream().anyMatch(beat -> beat.getGossipPort() != 0));
            Heartbeat reported = configured.heartbeats.getLast();
            assertThat(reported.getGossipKeyRevision()).isEqualTo(7);
            assertThat(HealthProbe.probe(
                            new InetSocketAddress(HOST, reported.getHealthPort()),
                            Workloads.NODE,
                            Duration.ofSeconds(30)))
                    .isEqualTo(ProbeResult.OK);

            node.killAgent();
            configured.stop();
            node.start();
            await("the server that only gossip knows", () -> !added.hellos.isEmpty());
        }
    }

    @Test
    void heartbeatsFollowTheConfiguredIntervalAndAnnounceARestart() throws Exception {
        send(Membership.newBuilder().setHeartbeatSeconds(1));
        await("heartbeats", () -> configured.heartbeats.size() >= 3);
        Instant second = Instant.parse(configured.heartbeats.get(1).getReportedAt());
        assertThat(Instant.parse(configured.heartbeats.get(2).getReportedAt())).isBefore(second.plusMillis(4900));
        assertThat(configured.heartbeats).noneMatch(Heartbeat::getRestarting);

        node.agent().announceRestart();
        await("the announcement", () -> configured.heartbeats.getLast().getRestarting());
    }

    @Test
    void theNewestKeysOfTheConnectedServersWinEvenOverNewerSavedOnes() {
        Membership.Builder keys = Membership.newBuilder().addGossipKeys(ByteString.copyFrom(KEY.encoded()));
        Membership saved = keys.setGossipKeyRevision(9).build();
        Membership lagging = keys.setGossipKeyRevision(3).build();
        Membership current = keys.setGossipKeyRevision(4).build();

        assertThat(Memberships.merge(saved, List.of(current, lagging))).isEqualTo(current);
        assertThat(Memberships.merge(saved, List.of(Membership.getDefaultInstance())))
                .isEqualTo(saved);
    }
}
