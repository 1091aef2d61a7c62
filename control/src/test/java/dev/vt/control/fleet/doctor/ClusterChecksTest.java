package dev.vt.control.fleet.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.fleet.gossip.ClusterMembers;
import dev.vt.control.fleet.node.NodeSignals;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.gossip.MemberState;
import dev.vt.gossip.ProbeResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterChecksTest {
    private static final Instant NOW = Instant.parse("2030-01-10T00:00:00Z");

    private static List<String> check(int voters, ClusterChecks.BackupFacts backups, ClusterChecks.NodeFacts... nodes) {
        List<Servers.Server> servers = IntStream.range(0, voters)
                .mapToObj(
                        n -> new Servers.Server("srv_" + n, 1, "s" + n, true, true, "online", "", "", Optional.empty()))
                .toList();
        return check(servers, backups, nodes);
    }

    private static List<String> check(
            List<Servers.Server> servers, ClusterChecks.BackupFacts backups, ClusterChecks.NodeFacts... nodes) {
        ClusterMembers members = new ClusterMembers("srv_0", null, List.of(), 0, 0);
        return ClusterChecks.of(new ClusterChecks.Facts(NOW, "2", true, servers, List.of(nodes), members, backups))
                .stream()
                .filter(check -> check.verdict() != Check.Verdict.OK)
                .map(check -> check.verdict() + " " + check.name() + ": " + check.fix())
                .toList();
    }

    private static ClusterChecks.NodeFacts node(Health health, String version, NodeSignals.Condition... conditions) {
        NodeSignals signals =
                new NodeSignals(NodeSignals.Heartbeat.OK, MemberState.ALIVE, ProbeResult.OK, List.of(conditions));
        return new ClusterChecks.NodeFacts("one", health, version, false, true, signals);
    }

    @Test
    void aHealthyClusterHasNoFindings() {
        assertThat(check(3, new ClusterChecks.BackupFacts(true, List.of(), Optional.empty()), node(Health.ONLINE, "2")))
                .isEmpty();
    }

    @Test
    void anUnreachableVoterFailsTheCheck() {
        List<Servers.Server> servers = IntStream.range(0, 3)
                .mapToObj(n -> new Servers.Server(
                        "srv_" + n,
                        1,
                        "s" + n,
                        true,
                        true,
                        n == 2 ? "unreachable" : "online",
                        "",
                        "",
                        Optional.empty()))
                .toList();

        assertThat(check(
                        servers,
                        new ClusterChecks.BackupFacts(true, List.of(), Optional.empty()),
                        node(Health.ONLINE, "2")))
                .containsExactly("FAIL voters: on that server: systemctl status vt-server");
    }

    @Test
    void aContinuousBackupThatIsBehindFailsDespiteARecentFile() {
        assertThat(check(
                        3,
                        new ClusterChecks.BackupFacts(false, List.of("behind"), Optional.of(NOW)),
                        node(Health.ONLINE, "2")))
                .containsExactly("FAIL backups: vt cluster backups status");
    }

    @Test
    void eachFindingHasAFix() {
        assertThat(check(
                        4,
                        new ClusterChecks.BackupFacts(false, List.of(), Optional.of(NOW.minus(Duration.ofDays(8)))),
                        node(Health.OFFLINE, "2"),
                        node(
                                Health.ONLINE,
                                "1",
                                new NodeSignals.Condition(NodeSignals.Code.PROBE_BLOCKED, "", "open the port"),
                                new NodeSignals.Condition(NodeSignals.Code.CLOCK_OFFSET, "", "set the clock"))))
                .containsExactly(
                        "WARN voters: vt config set raft.desired_voters=3",
                        "FAIL nodes: vt nodes describe one",
                        "WARN ports: open the port",
                        "WARN clocks: set the clock",
                        "WARN versions: install the same package on all machines, the servers first",
                        "WARN backups: vt cluster backups create");
    }

    @Test
    void aNodeWithoutAnUnderlayAddressIsToldToEnrollWithOne() {
        NodeSignals signals = node(Health.ONLINE, "2").signals();
        assertThat(check(
                        3,
                        new ClusterChecks.BackupFacts(true, List.of(), Optional.empty()),
                        new ClusterChecks.NodeFacts("one", Health.ONLINE, "2", false, false, signals)))
                .containsExactly("WARN ports: drain and delete the node, then enroll it again with --address IP");
    }
}
