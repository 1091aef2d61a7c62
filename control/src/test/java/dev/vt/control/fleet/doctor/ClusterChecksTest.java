package dev.vt.control.fleet.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.fleet.diskspace.MachineDisk;
import dev.vt.control.fleet.gossip.ClusterMembers;
import dev.vt.control.fleet.node.NodeSignals;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.gossip.MemberState;
import dev.vt.gossip.ProbeResult;
import dev.vt.kernel.DiskUsage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterChecksTest {
    private static final Instant NOW = Instant.parse("2030-01-10T00:00:00Z");

    private static List<String> check(int voters, ClusterChecks.BackupFacts backups, ClusterChecks.NodeFacts... nodes) {
        List<Servers.Server> servers = IntStream.range(0, voters)
                .mapToObj(n ->
                        new Servers.Server("srv_" + n, 1, "s" + n, true, true, "online", "", "", "", Optional.empty()))
                .toList();
        return check(servers, backups, nodes);
    }

    private static List<String> check(
            List<Servers.Server> servers, ClusterChecks.BackupFacts backups, ClusterChecks.NodeFacts... nodes) {
        ClusterMembers members = new ClusterMembers("srv_0", null, List.of(), 0, 0);
        return ClusterChecks.of(new ClusterChecks.Facts(
                        NOW,
                        "2",
                        true,
                        servers,
                        List.of(nodes),
                        members,
                        backups,
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of()))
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
        assertThat(check(
                        3,
                        new ClusterChecks.BackupFacts(true, List.of(), Optional.empty(), false),
                        node(Health.ONLINE, "2")))
                .isEmpty();
    }

    @Test
    void lowDiskWarnsAndFullDiskFails() {
        List<MachineDisk> disks = List.of(
                new MachineDisk(ClusterMembers.Kind.SERVER, "srv_0", "s0", new DiskUsage("/s", 20L << 30, 0)),
                new MachineDisk(ClusterMembers.Kind.NODE, "node_1", "one", new DiskUsage("/n", 20L << 30, 1L << 30)),
                new MachineDisk(ClusterMembers.Kind.NODE, "node_2", "two", new DiskUsage("/n", 20L << 30, 9L << 30)));
        ClusterMembers members = new ClusterMembers("srv_0", null, List.of(), 0, 0);
        ClusterChecks.BackupFacts backups = new ClusterChecks.BackupFacts(true, List.of(), Optional.empty(), false);
        assertThat(ClusterChecks.of(new ClusterChecks.Facts(
                        NOW,
                        "2",
                        false,
                        List.of(),
                        List.of(),
                        members,
                        backups,
                        disks,
                        Optional.empty(),
                        Optional.empty(),
                        List.of())))
                .filteredOn(check -> check.name().equals("disks"))
                .extracting(check -> check.verdict() + " " + check.text())
                .containsExactly(
                        "FAIL server s0: the disk of /s is full: 0 MiB of 20.0 GiB free",
                        "WARN node one: the disk of /n is nearly full: 1.0 GiB of 20.0 GiB free");
    }

    @Test
    void serverThatLacksItsAddressIsNamedOnlyIfGossipFails() {
        NodeSignals.Condition blocked = new NodeSignals.Condition(NodeSignals.Code.GOSSIP_BLOCKED, "blocked", "ufw");
        assertThat(portsWithoutServerAddress(node(Health.ONLINE, "2")).verdict())
                .isEqualTo(Check.Verdict.OK);
        assertThat(portsWithoutServerAddress(node(Health.ONLINE, "2", blocked)).text())
                .contains("this server advertises 192.0.2.1, which its machine does not have");
    }

    private static Check portsWithoutServerAddress(ClusterChecks.NodeFacts node) {
        ClusterChecks.Facts facts = new ClusterChecks.Facts(
                NOW,
                "2",
                false,
                List.of(),
                List.of(node),
                new ClusterMembers("srv_0", null, List.of(), 0, 0),
                new ClusterChecks.BackupFacts(true, List.of(), Optional.empty(), false),
                List.of(),
                Optional.of("192.0.2.1"),
                Optional.empty(),
                List.of());
        return ClusterChecks.of(facts).stream()
                .filter(check -> check.name().equals("ports"))
                .findFirst()
                .orElseThrow();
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
                        "",
                        Optional.empty()))
                .toList();

        assertThat(check(
                        servers,
                        new ClusterChecks.BackupFacts(true, List.of(), Optional.empty(), false),
                        node(Health.ONLINE, "2")))
                .containsExactly(
                        "FAIL voters: on that server: systemctl status vt-server; if it is lost for good: vt cluster remove s2");
    }

    @Test
    void aContinuousBackupThatIsBehindFails() {
        assertThat(check(
                        3,
                        new ClusterChecks.BackupFacts(false, List.of("behind"), Optional.of("offsite"), false),
                        node(Health.ONLINE, "2")))
                .containsExactly("FAIL backups: vt cluster backups status");
    }

    @Test
    void aStoreWithoutABackupYetIsNotReportedAsMissing() {
        assertThat(check(
                        3,
                        new ClusterChecks.BackupFacts(false, List.of(), Optional.of("offsite"), false),
                        node(Health.ONLINE, "2")))
                .containsExactly("WARN backups: vt cluster backups status");
    }

    @Test
    void aStoreOnTheServersMachineIsNotOk() {
        assertThat(check(
                        3,
                        new ClusterChecks.BackupFacts(true, List.of(), Optional.of("local"), true),
                        node(Health.ONLINE, "2")))
                .containsExactly("WARN backups: vt backups setup s3:https://HOST/BUCKET");
    }

    @Test
    void eachFindingHasAFix() {
        assertThat(check(
                        4,
                        new ClusterChecks.BackupFacts(false, List.of(), Optional.empty(), false),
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
                        "WARN backups: vt backups setup s3:https://HOST/BUCKET");
    }

    @Test
    void aNodeWithoutAnUnderlayAddressIsToldToEnrollWithOne() {
        NodeSignals signals = node(Health.ONLINE, "2").signals();
        assertThat(check(
                        3,
                        new ClusterChecks.BackupFacts(true, List.of(), Optional.empty(), false),
                        new ClusterChecks.NodeFacts("one", Health.ONLINE, "2", false, false, signals)))
                .containsExactly("WARN ports: vt nodes set-address one ADDRESS");
    }
}
