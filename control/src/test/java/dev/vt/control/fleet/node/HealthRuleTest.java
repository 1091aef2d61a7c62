package dev.vt.control.fleet.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.ConfigDocuments;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.fleet.node.DetectionSimulation.Fault;
import dev.vt.control.fleet.node.DetectionSimulation.Machine;
import dev.vt.control.fleet.node.NodeState.Health;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Runs each scenario under many seeds, with 2 to 5 nodes. */
class HealthRuleTest {
    private static final int SEEDS = 60;

    private static void scenario(BiConsumer<DetectionSimulation, Machine> script) {
        scenario(ClusterConfig.DEFAULT.detection(), script);
    }

    private static void scenario(DetectionSection config, BiConsumer<DetectionSimulation, Machine> script) {
        for (int seed = 0; seed < SEEDS; seed++) {
            DetectionSimulation world = new DetectionSimulation(seed, 2 + seed % 4, config);
            try {
                world.run(20_000 + world.random.nextInt(10_000));
                script.accept(world, world.machines.getFirst());
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static long offlineAfter(DetectionSimulation world, Machine victim, Fault fault, long patience) {
        long start = world.now;
        victim.set(fault);
        world.run(patience);
        assertThat(victim.health).isEqualTo(Health.OFFLINE);
        return victim.offlineAt - start;
    }

    private static void assertNoFailover(DetectionSimulation world) {
        world.machines.forEach(
                machine -> assertThat(machine.history).as(machine.id).doesNotContain(Health.OFFLINE));
    }

    private static void assertAlwaysOnline(DetectionSimulation world) {
        world.machines.forEach(
                machine -> assertThat(machine.history).as(machine.id).containsExactly(Health.ONLINE));
    }

    @Test
    void aDeadNodeIsOfflineWithinTwelveSecondsAndStaysSoUntilItReturns() {
        scenario((world, victim) -> {
            assertThat(offlineAfter(world, victim, Fault.UNREACHABLE, 12_000)).isBetween(7_500L, 12_000L);
            victim.history.clear();
            world.run(10_000);
            assertThat(victim.history).containsExactly(Health.OFFLINE);

            victim.set(Fault.NONE);
            world.run(30_000);
            assertThat(victim.health).isEqualTo(Health.ONLINE);
        });
    }

    @Test
    void aNewLeaderUsesWhatItObservedAsAFollower() {
        scenario((world, victim) -> {
            world.leader = false;
            victim.set(Fault.UNREACHABLE);
            world.run(11_000);
            world.leader = true;
            world.run(1000);
            assertThat(victim.health).isEqualTo(Health.OFFLINE);
        });
    }

    @Test
    void nodesThatFailOneAfterTheOtherAreNotAMassSuspicion() {
        scenario((world, first) -> {
            for (Machine victim : world.machines.subList(0, world.machines.size() - 1)) {
                assertThat(offlineAfter(world, victim, Fault.UNREACHABLE, 13_000))
                        .isLessThan(12_000);
            }
        });
    }

    @Test
    void aPauseOfFiveSecondsChangesNothing() {
        scenario((world, victim) -> {
            victim.set(Fault.AGENT_PAUSED);
            world.run(5000);
            victim.set(Fault.NONE);
            world.run(20_000);
            victim.set(Fault.UNREACHABLE);
            world.run(5000);
            victim.set(Fault.NONE);
            world.run(20_000);
            world.pauseServer(5000);
            world.run(20_000);
            assertAlwaysOnline(world);
        });
    }

    @Test
    void aLongPauseOfTheServerDoesNotCountAgainstNodes() {
        scenario((world, victim) -> {
            world.machines.subList(1, world.machines.size()).clear();
            world.pauseServer(70_000);
            world.run(20_000);
            assertAlwaysOnline(world);
        });
    }

    @Test
    void twentyPercentLossCausesNoFailoverAndHidesNoFailure() {
        scenario((world, victim) -> {
            world.loss = 0.2;
            world.run(300_000);
            assertNoFailover(world);
            assertThat(offlineAfter(world, victim, Fault.UNREACHABLE, 75_000)).isLessThan(75_000);
        });
    }

    @Test
    void serversThatAreCutOffAndReturnEvictNothing() {
        scenario((world, victim) -> {
            world.machines.forEach(machine -> machine.set(Fault.UNREACHABLE));
            world.run(world.random.nextInt(8000, 120_000));
            for (Machine machine : world.machines) {
                machine.set(Fault.NONE);
                world.run(world.random.nextInt(1500));
            }
            world.run(30_000);
            assertNoFailover(world);
            world.machines.forEach(machine -> assertThat(machine.health).isEqualTo(Health.ONLINE));
        });
    }

    @Test
    void aRestartedServerWaitsForNodesThatReconnectLate() {
        scenario((world, victim) -> {
            world.restartServer();
            victim.set(Fault.UNREACHABLE);
            world.run(40_000);
            victim.set(Fault.NONE);
            world.run(30_000);
            assertNoFailover(world);
        });
    }

    @Test
    void aBlockedPortIsAConditionAndLeavesTheSlowRule() {
        scenario((world, victim) -> {
            victim.gossipBlocked = world.random.nextBoolean();
            victim.probeBlocked = !victim.gossipBlocked || world.random.nextBoolean();
            world.run(40_000);
            assertAlwaysOnline(world);
            var codes = world.signals(victim).conditions().stream()
                    .map(NodeSignals.Condition::code)
                    .toList();
            assertThat(codes.contains(NodeSignals.Code.GOSSIP_BLOCKED)).isEqualTo(victim.gossipBlocked);
            assertThat(codes.contains(NodeSignals.Code.PROBE_BLOCKED)).isEqualTo(victim.probeBlocked);

            assertThat(offlineAfter(world, victim, Fault.UNREACHABLE, 62_000)).isGreaterThan(54_000);
        });
    }

    @Test
    void anOldAgentKeepsTheSlowRule() {
        scenario((world, victim) -> {
            victim.oldAgent = true;
            world.restartServer();
            world.run(30_000);
            assertThat(world.signals(victim).conditions()).isEmpty();
            assertThat(offlineAfter(world, victim, Fault.UNREACHABLE, 62_000)).isGreaterThan(54_000);
        });
    }

    @Test
    void aCrashedAgentOnALiveHostKeepsTheSlowRule() {
        scenario((world, victim) -> assertThat(offlineAfter(world, victim, Fault.AGENT_DEAD, 62_000))
                .isGreaterThan(54_000));
    }

    @Test
    void aNodeThatOnlyLostItsStreamsIsSuspectButNeverOffline() {
        scenario((world, victim) -> {
            victim.set(Fault.STREAM_BLOCKED);
            world.run(90_000);
            assertThat(victim.history).containsExactly(Health.ONLINE, Health.SUSPECT);
        });
    }

    @Test
    void anAnnouncedRestartGetsABoundedGrace() {
        scenario((world, victim) -> {
            victim.stealth = world.random.nextBoolean();
            victim.announceRestart();
            assertThat(world.signals(victim).heartbeat()).isEqualTo(NodeSignals.Heartbeat.RESTARTING);
            assertThat(offlineAfter(world, victim, Fault.AGENT_DEAD, 182_000)).isGreaterThanOrEqualTo(180_000);
        });
    }

    @Test
    void theGraceEndsWhenTheHostGoesDown() {
        scenario((world, victim) -> {
            victim.announceRestart();
            world.run(20_000);
            assertThat(offlineAfter(world, victim, Fault.UNREACHABLE, 13_000)).isLessThan(12_000);
        });
    }

    @Test
    void aRaisedOfflineTimeoutTurnsFastFailoverOff() {
        DetectionSection patient = ConfigDocuments.of("""
                {"detection": {"offline_after_seconds": 90}}""").detection();
        scenario(
                patient,
                (world, victim) -> assertThat(offlineAfter(world, victim, Fault.UNREACHABLE, 92_000))
                        .isGreaterThan(84_000));
    }

    @Test
    void slowHeartbeatsAreNotMistakenForSilenceWhenAFirewallCloses() {
        DetectionSection slow = ConfigDocuments.of("""
                {"detection": {"heartbeat_every_seconds": 14}}""").detection();
        scenario(slow, (world, victim) -> {
            victim.gossipBlocked = true;
            victim.probeBlocked = true;
            world.run(40_000);
            assertAlwaysOnline(world);
        });
    }
}
