package dev.vt.control.fleet.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.fleet.node.DetectionSimulation.Fault;
import dev.vt.control.fleet.node.DetectionSimulation.Machine;
import dev.vt.control.fleet.node.NodeState.Health;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegionHealthTest {
    private static DetectionSimulation cluster(long seed, String... regions) {
        DetectionSimulation cluster = new DetectionSimulation(seed, regions.length, ClusterConfig.DEFAULT.detection());
        for (int i = 0; i < regions.length; i++) {
            cluster.machines.get(i).region = regions[i];
        }
        cluster.loss = 0.01;
        cluster.run(90_000);
        return cluster;
    }

    private static List<Machine> set(DetectionSimulation cluster, String region, Fault fault) {
        List<Machine> members = cluster.machines.stream()
                .filter(machine -> machine.region.equals(region))
                .toList();
        members.forEach(machine -> machine.set(fault));
        return members;
    }

    @Test
    void aSilentRegionIsUnreachableAndNeverOfflineEvenAcrossAChangeOfLeader() {
        for (int seed = 0; seed < 20; seed++) {
            DetectionSimulation cluster = cluster(seed, "fra", "fra", "fra", "iad", "iad", "sin");
            String region = List.of("fra", "iad", "sin").get(seed % 3);
            List<Machine> silent = set(cluster, region, Fault.UNREACHABLE);
            cluster.run(20_000);
            assertThat(silent).allMatch(machine -> machine.cutOff);
            cluster.restartServer();
            cluster.run(300_000);
            assertThat(silent).allMatch(machine -> machine.cutOff);
            set(cluster, region, Fault.NONE);
            cluster.run(90_000);
            assertThat(cluster.machines).allMatch(machine -> machine.health == Health.ONLINE && machine.offlineAt < 0);
        }
    }

    @Test
    void aNodeFailsOverWhileALargerRegionIsUnreachable() {
        DetectionSimulation cluster = cluster(1, "fra", "fra", "fra", "iad", "iad");
        set(cluster, "fra", Fault.UNREACHABLE);
        cluster.machines.getLast().set(Fault.UNREACHABLE);
        cluster.run(20_000);
        assertThat(cluster.machines.getLast().health).isEqualTo(Health.OFFLINE);
    }

    @Test
    void aNodeThatDoesNotReturnWithItsRegionBecomesOfflineAfterAGracePeriod() {
        DetectionSimulation cluster = cluster(1, "fra", "iad", "iad");
        List<Machine> iad = set(cluster, "iad", Fault.UNREACHABLE);
        cluster.run(120_000);
        iad.getFirst().set(Fault.NONE);
        cluster.run(50_000);
        assertThat(iad).extracting(machine -> machine.health).containsExactly(Health.ONLINE, Health.SUSPECT);
        cluster.run(40_000);
        assertThat(iad.getLast().health).isEqualTo(Health.OFFLINE);
    }

    @Test
    void aServerThatHearsNoNodeDeclaresNoRegionUnreachable() {
        DetectionSimulation cluster = cluster(1, "fra", "iad");
        cluster.machines.forEach(machine -> machine.set(Fault.UNREACHABLE));
        cluster.run(120_000);
        assertThat(cluster.machines).allMatch(machine -> machine.health == Health.SUSPECT && !machine.cutOff);
    }
}
