package dev.vt.control.fleet.doctor;

import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.time.ClockMonitor;
import dev.vt.control.cluster.time.ClockState;
import dev.vt.control.cluster.time.GuardedClock;
import dev.vt.control.fleet.diskspace.MachineDisk;
import dev.vt.control.fleet.gossip.ClusterMembers;
import dev.vt.control.fleet.node.NodeSignals;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.control.framework.overview.Subject;
import dev.vt.gossip.MemberState;
import dev.vt.kernel.DiskUsage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the checks from what one server knows. Pure. */
final class ClusterChecks {
    /** Raises no problem or alert: the operator chose the store, and the overview has its own notice. */
    static final Check STORE_ON_MACHINE = Check.warn(
            "backups",
            "the backup store is on the server's machine, and would be lost with it",
            "vt backups setup s3:https://HOST/BUCKET");

    private static final int MIN_VOTERS = 3;

    /**
     * An active or draining node.
     *
     * @param hasAddress whether it has an underlay address, without which it is neither probed nor part of gossip
     */
    record NodeFacts(
            String name, Health health, String version, boolean clockSkew, boolean hasAddress, NodeSignals signals) {}

    /**
     * @param current whether the continuous backup keeps up
     * @param problems those of the continuous backup
     * @param store the name of the store that it writes to
     */
    record BackupFacts(boolean current, List<String> problems, Optional<String> store, boolean storeOnMachine) {}

    /**
     * @param version this server's
     * @param missingAddress the address that this server advertises, if its machine does not have it
     * @param time empty with a simulated clock
     * @param awaitingApproval the nodes and edges that are back with a certificate that expired long ago
     */
    record Facts(
            Instant now,
            String version,
            boolean raft,
            List<Servers.Server> servers,
            List<NodeFacts> nodes,
            ClusterMembers members,
            BackupFacts backups,
            List<MachineDisk> disks,
            Optional<String> missingAddress,
            Optional<ClockMonitor.Status> time,
            List<Subject> awaitingApproval) {}

    private ClusterChecks() {}

    static List<Check> of(Facts facts) {
        return Stream.of(
                        voters(facts),
                        nodes(facts),
                        facts.awaitingApproval().stream()
                                .map(ClusterChecks::approval)
                                .toList(),
                        disks(facts),
                        ports(facts),
                        clocks(facts),
                        versions(facts),
                        backups(facts))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Check> voters(Facts facts) {
        if (!facts.raft()) {
            return List.of(Check.ok("voters", "direct mode has no voters; the control plane depends on one database"));
        }
        List<Check> found = new ArrayList<>();
        facts.servers().stream()
                .filter(server -> !server.condition().isEmpty())
                .forEach(server -> found.add(Check.fail(
                                "voters",
                                "server " + server.name() + " has the condition " + server.condition(),
                                "vt cluster status")
                        .about(Subject.Kind.SERVER, server.name())));
        facts.servers().stream()
                .filter(server -> server.state().equals("unreachable"))
                .forEach(server -> found.add(new Check(
                                "voters",
                                server.voter() ? Check.Verdict.FAIL : Check.Verdict.WARN,
                                "server " + server.name() + " is unreachable",
                                "on that server: systemctl status vt-server; if it is lost for good: vt cluster remove "
                                        + server.name())
                        .about(Subject.Kind.SERVER, server.name())));
        long voters = facts.servers().stream().filter(Servers.Server::voter).count();
        if (voters < MIN_VOTERS) {
            found.add(Check.warn(
                    "voters",
                    "the cluster has " + voters + " of the 3 voters that it needs to survive the loss of a server",
                    "add a server: vt nodes tokens create --kind server"));
        } else if (voters % 2 == 0) {
            found.add(Check.warn(
                    "voters",
                    voters + " voters survive no more failures than " + (voters - 1),
                    "vt config set raft.desired_voters=" + (voters - 1)));
        }
        return orOk(found, "voters", voters + " voters; the API survives the loss of " + (voters - 1) / 2);
    }

    private static List<Check> nodes(Facts facts) {
        if (facts.nodes().isEmpty()) {
            return List.of(
                    Check.warn("nodes", "there is no active node", "add a node: vt nodes tokens create --kind node"));
        }
        List<Check> found = facts.nodes().stream()
                .filter(node -> node.health() != Health.ONLINE)
                .map(node -> new Check(
                                "nodes",
                                node.health() == Health.OFFLINE ? Check.Verdict.FAIL : Check.Verdict.WARN,
                                "node " + node.name() + " is " + node.health().wire(),
                                "vt nodes describe " + node.name())
                        .about(Subject.Kind.NODE, node.name()))
                .toList();
        return orOk(found, "nodes", "all active nodes are online");
    }

    private static Check approval(Subject machine) {
        String kind = machine.kind() == Subject.Kind.NODE ? "node" : "edge";
        String text = kind + " " + machine.name()
                + " is back with an expired certificate; activate it if the machine is still yours, or else revoke it";
        return new Check("nodes", Check.Verdict.FAIL, text, "vt " + kind + "s activate " + machine.name(), machine);
    }

    private static List<Check> disks(Facts facts) {
        List<Check> found = facts.disks().stream()
                .filter(disk -> disk.usage().level() != DiskUsage.Level.OK)
                .map(disk -> new Check(
                                "disks",
                                disk.usage().level() == DiskUsage.Level.FULL ? Check.Verdict.FAIL : Check.Verdict.WARN,
                                disk.problem(),
                                disk.fix())
                        .about(
                                disk.kind() == ClusterMembers.Kind.SERVER ? Subject.Kind.SERVER : Subject.Kind.NODE,
                                disk.name()))
                .toList();
        return orOk(found, "disks", "no server or node reports a disk that is nearly full");
    }

    private static List<Check> ports(Facts facts) {
        String problem = facts.members().problem();
        if (problem != null) {
            return List.of(Check.warn("ports", "this server does not gossip: " + problem, "journalctl -u vt-server"));
        }
        if (facts.missingAddress().isPresent() && isCutOffFromGossip(facts)) {
            return List.of(serverAddress(facts.missingAddress().get(), facts.raft()));
        }
        List<Check> found = new ArrayList<>();
        facts.members().items().stream()
                .filter(member -> member.kind() == ClusterMembers.Kind.SERVER && member.state() != MemberState.ALIVE)
                .forEach(member -> found.add(Check.warn(
                                "ports",
                                "gossip does not reach server " + member.name(),
                                "start or upgrade the server, and open its gossip ports, for example: ufw allow 7403:7404/udp")
                        .about(Subject.Kind.SERVER, member.name())));
        for (NodeFacts node : heard(facts)) {
            if (!node.hasAddress()) {
                found.add(Check.warn(
                                "ports",
                                "node " + node.name()
                                        + " was enrolled without an underlay IP address, so gossip and probes"
                                        + " cannot reach it and a failure of the node is detected slowly",
                                "vt nodes set-address " + node.name() + " ADDRESS")
                        .about(Subject.Kind.NODE, node.name()));
                continue;
            }
            List<Check> blocked = node.signals().conditions().stream()
                    .filter(condition -> condition.code() != NodeSignals.Code.CLOCK_OFFSET)
                    .map(condition -> Check.warn(
                                    "ports", "node " + node.name() + ": " + condition.detail(), condition.fix())
                            .about(Subject.Kind.NODE, node.name()))
                    .toList();
            found.addAll(blocked);
            if (blocked.isEmpty() && !node.signals().allWork()) {
                found.add(Check.warn(
                                "ports",
                                "node " + node.name()
                                        + " does not answer gossip or probes yet; its agent may be starting, or too old",
                                "vt nodes describe " + node.name())
                        .about(Subject.Kind.NODE, node.name()));
            }
        }
        return orOk(found, "ports", "gossip and probes reach all connected machines");
    }

    /** Whether gossip reaches no other machine, although heartbeats arrive. */
    private static boolean isCutOffFromGossip(Facts facts) {
        return heard(facts).stream()
                        .flatMap(node -> node.signals().conditions().stream())
                        .anyMatch(condition -> condition.code() == NodeSignals.Code.GOSSIP_BLOCKED)
                && facts.members().items().stream()
                        .noneMatch(member -> member.state() == MemberState.ALIVE
                                && !member.id().equals(facts.members().serverId()));
    }

    private static Check serverAddress(String address, boolean raft) {
        return Check.warn(
                "ports",
                "gossip reaches no machine, and this server advertises " + address
                        + ", which its machine does not have; either the"
                        + " address has changed, or NAT does not forward the ports 7403-7404/udp",
                raft
                        ? "give the machine " + address
                                + " again; a server in Raft mode changes its address only by joining"
                                + " again or by a restore from a backup"
                        : "set advertise in /etc/vt/server.toml to the new address, then: systemctl restart vt-server");
    }

    private static List<Check> clocks(Facts facts) {
        List<Check> found = new ArrayList<>();
        facts.time().ifPresent(time -> {
            time.ignored().forEach((server, jump) -> found.add(clockJump(server, jump)));
            logTime(time.log(), facts.now()).ifPresent(found::add);
        });
        for (NodeFacts node : heard(facts)) {
            node.signals().conditions().stream()
                    .filter(condition -> condition.code() == NodeSignals.Code.CLOCK_OFFSET)
                    .forEach(condition -> found.add(new Check(
                                    "clocks",
                                    node.clockSkew() ? Check.Verdict.FAIL : Check.Verdict.WARN,
                                    "node " + node.name() + ": " + condition.detail(),
                                    condition.fix())
                            .about(Subject.Kind.NODE, node.name())));
        }
        return orOk(found, "clocks", "the clocks of all connected nodes agree with this server's");
    }

    private static Optional<Check> logTime(ClockState log, Instant now) {
        String fix = "correct the clock if it is wrong; otherwise: vt cluster confirm-time";
        if (log.isAheadOf(now)) {
            return Optional.of(Check.fail(
                    "clocks",
                    "the event log is dated " + log.logTime().truncatedTo(ChronoUnit.SECONDS)
                            + ", ahead of this server's clock; sign-in can fail, and schedules are delayed",
                    fix));
        }
        return log.hold()
                .map(hold -> Check.warn(
                        "clocks",
                        "the time skipped more than a day after " + hold.from().truncatedTo(ChronoUnit.SECONDS)
                                + ", because the servers were off or a clock is wrong; nothing more is deleted by age until "
                                + hold.until().truncatedTo(ChronoUnit.SECONDS),
                        fix));
    }

    private static Check clockJump(String server, GuardedClock.Jump jump) {
        Instant from = jump.at().truncatedTo(ChronoUnit.SECONDS);
        Instant to = jump.at().plus(jump.size()).truncatedTo(ChronoUnit.SECONDS);
        return Check.fail(
                        "clocks",
                        "server " + server + ": the system clock jumped from " + from + " to " + to
                                + "; vt ignores the jump until "
                                + jump.acceptedAt().truncatedTo(ChronoUnit.SECONDS),
                        "timedatectl set-ntp true; only if the new time is right: systemctl restart vt-server")
                .about(Subject.Kind.SERVER, server);
    }

    private static List<Check> versions(Facts facts) {
        List<String> others = new ArrayList<>();
        facts.members().items().stream()
                .filter(member -> member.kind() == ClusterMembers.Kind.SERVER)
                .filter(member -> member.version() != null && !facts.version().equals(member.version()))
                .forEach(member -> others.add("server " + member.name() + " runs " + member.version()));
        facts.nodes().stream()
                .filter(node -> !node.version().equals(facts.version()))
                .forEach(node -> others.add("node " + node.name() + " runs " + node.version()));
        List<Check> found = others.stream()
                .map(other -> Check.warn(
                        "versions",
                        other + ", and this server " + facts.version(),
                        "install the same package on all machines, the servers first"))
                .toList();
        return orOk(found, "versions", "no machine reports a version other than " + facts.version());
    }

    private static List<Check> backups(Facts facts) {
        BackupFacts backups = facts.backups();
        if (backups.storeOnMachine() && backups.problems().isEmpty()) {
            return List.of(STORE_ON_MACHINE);
        }
        if (backups.current() || !backups.problems().isEmpty()) {
            List<Check> found = backups.problems().stream()
                    .map(problem -> Check.fail("backups", problem, "vt cluster backups status"))
                    .toList();
            return orOk(found, "backups", "the backup store keeps up with the control plane");
        }
        return List.of(backups.store()
                .map(store -> Check.warn(
                        "backups",
                        "the first backup of the control plane to store " + store + " is not complete yet",
                        "vt cluster backups status"))
                .orElseGet(() -> Check.warn(
                        "backups",
                        "there is no backup store, so the data on a machine is lost with that machine",
                        "vt backups setup s3:https://HOST/BUCKET")));
    }

    private static List<NodeFacts> heard(Facts facts) {
        return facts.nodes().stream()
                .filter(node -> node.signals().heartbeat() == NodeSignals.Heartbeat.OK)
                .toList();
    }

    private static List<Check> orOk(List<Check> found, String name, String text) {
        return found.isEmpty() ? List.of(Check.ok(name, text)) : found;
    }
}
