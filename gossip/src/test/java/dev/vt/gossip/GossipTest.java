package dev.vt.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs members on loopback sockets. */
class GossipTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private static final GossipKey OLD = EnvelopeTest.key(1);
    private static final GossipKey NEW = EnvelopeTest.key(2);

    private final List<Machine> machines = new ArrayList<>();

    private final class Machine {
        final Gossip gossip = new Gossip(List.of(0));
        final Gossip.Self self;
        final List<Gossip.Seed> seeds = new ArrayList<>();
        List<GossipKey> keys;

        Machine(String id, String grpcAddress, GossipKey key, Machine... known) {
            this.self = new Gossip.Self("cls_1", id, HOST, "1.2.3", grpcAddress);
            this.keys = List.of(key);
            for (Machine other : known) {
                seeds.add(
                        new Gossip.Seed(other.self.id(), other.gossip.address().orElseThrow()));
            }
            machines.add(this);
            reconcile();
        }

        /** A large pool has the shortest suspicion. */
        void reconcile() {
            gossip.reconcile(self, keys, seeds, PingTiming.of(100, false));
        }

        boolean sees(String id, MemberState state) {
            GossipMember member = gossip.members().get(id);
            return member != null && member.state() == state;
        }
    }

    @AfterEach
    void close() {
        machines.forEach(machine -> machine.gossip.close());
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadline).as(what).isNegative();
            Thread.sleep(100);
            machines.forEach(Machine::reconcile);
        }
    }

    @Test
    void membersDiscoverEachOtherAcrossAKeyChangeAndNoticeACrashAndADeparture() throws InterruptedException {
        Machine a = new Machine("node_a", "", OLD);
        Machine b = new Machine("node_b", "", OLD, a);
        await("b joins", () -> a.sees("node_b", MemberState.ALIVE) && b.sees("node_a", MemberState.ALIVE));

        a.keys = List.of(OLD, NEW);
        b.keys = List.of(NEW, OLD);
        a.reconcile();
        b.reconcile();
        Machine server = new Machine("srv_c", "[fd00::3]:8441", NEW, b);
        server.keys = List.of(NEW, OLD);
        await(
                "a discovers the server",
                () -> a.sees("srv_c", MemberState.ALIVE) && server.sees("node_a", MemberState.ALIVE));
        String address = Addresses.text(server.gossip.address().orElseThrow());
        assertThat(a.gossip.members())
                .containsEntry(
                        "srv_c", new GossipMember("srv_c", MemberState.ALIVE, address, "1.2.3", "[fd00::3]:8441"));

        b.gossip.crash();
        await("b fails", () -> a.sees("node_b", MemberState.FAILED) && server.sees("node_b", MemberState.FAILED));

        machines.remove(a);
        a.gossip.close();
        await("a is no longer alive", () -> !server.sees("node_a", MemberState.ALIVE));

        Machine restarted = new Machine("node_b", "", NEW, server);
        await(
                "b returns",
                () -> server.sees("node_b", MemberState.ALIVE) && restarted.sees("srv_c", MemberState.ALIVE));
    }

    @Test
    void aMemberWithAnotherKeyIsRejectedAndCounted() throws InterruptedException {
        Machine member = new Machine("node_a", "", OLD);
        Machine stranger = new Machine("node_x", "", NEW, member);

        await("a datagram is rejected", () -> member.gossip.rejectedDatagrams() > 0);
        assertThat(member.gossip.members()).isEmpty();
        assertThat(stranger.gossip.members()).isEmpty();
    }

    @Test
    void aPortInUseIsAProblemUntilItIsFree() throws Exception {
        Gossip.Self self = new Gossip.Self("cls_1", "node_a", HOST, "1", "");
        DatagramSocket other = new DatagramSocket(0, HOST);
        try (other;
                Gossip gossip = new Gossip(List.of(other.getLocalPort()))) {
            gossip.reconcile(self, List.of(OLD), List.of(), PingTiming.of(1, false));
            assertThat(gossip.problem())
                    .hasValueSatisfying(problem -> assertThat(problem).contains("" + other.getLocalPort()));

            other.close();
            gossip.reconcile(self, List.of(OLD), List.of(), PingTiming.of(1, false));
            assertThat(gossip.problem()).isEmpty();
            assertThat(gossip.address()).isPresent();
        }
    }
}
