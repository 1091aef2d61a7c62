package dev.vt.control.fleet.node;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.fleet.liveness.Signals;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.gossip.MemberState;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides the health of all nodes from their heartbeats, gossip and probes (ADR 65). Pure. */
final class HealthRule {
    /** A node that was out of contact vouches for this server's network only after this time back in contact. */
    private static final Duration SETTLE = Duration.ofSeconds(10);
    /** A signal that had failed for longer than this while heartbeats still arrived is blocked, and is no evidence. */
    private static final Duration BLOCKED_AFTER = Duration.ofSeconds(15);

    private static final int MIN_UNREACHABLE_PROBES = 4;

    /**
     * @param health the recorded health
     * @param disabled a disabled node is expected to be silent
     * @param heartbeats the number of heartbeats since the last interruption
     * @param linked whether the node has a stream to this server, or another server receives its heartbeats
     * @param cutOff whether it is recorded as silent together with its region
     */
    record Observation(
            String nodeId,
            Health health,
            boolean disabled,
            int heartbeats,
            boolean linked,
            Signals signals,
            String region,
            boolean cutOff) {}

    record Verdict(Health health, String reason) {}

    /**
     * @param suspectedRegions those in which so many nodes are silent that none of them becomes offline
     * @param verdicts by node id
     */
    record Assessment(Set<String> suspectedRegions, Map<String, Verdict> verdicts) {}

    private final DetectionSection config;

    HealthRule(DetectionSection config) {
        this.config = config;
    }

    /** Judges each region separately. The nodes without a region count as one, which is never unreachable. */
    Assessment assess(List<Observation> nodes) {
        // Without a node in steady contact, this server may be the one that is cut off.
        boolean witnessed = nodes.stream().anyMatch(HealthRule::isSteady);
        Map<String, List<Observation>> regions = nodes.stream().collect(Collectors.groupingBy(Observation::region));
        Set<String> suspected = new HashSet<>();
        Map<String, Verdict> verdicts = new HashMap<>();
        regions.forEach((region, members) -> {
            List<Observation> expected = members.stream()
                    .filter(node -> node.health() != Health.OFFLINE)
                    .toList();
            List<Observation> enabled =
                    expected.stream().filter(node -> !node.disabled()).toList();
            long unsteady = enabled.stream().filter(node -> !isSteady(node)).count();
            boolean silent = regions.size() > 1 && !region.isEmpty() && unsteady > 0 && unsteady == enabled.size();
            boolean mass =
                    silent || (unsteady > 1 && unsteady * 100 > (long) expected.size() * config.massSuspicionPercent());
            boolean unreachable = silent
                    && witnessed
                    && enabled.stream().allMatch(node -> isHostDown(node.signals()) || isLongSilent(node));
            // After a partition, the nodes of a region reconnect one by one.
            boolean settled =
                    members.stream().anyMatch(node -> reached(node.signals().steadyFor(), config.offlineAfter()));
            if (mass) {
                suspected.add(region);
            }
            for (Observation node : members) {
                verdicts.put(
                        node.nodeId(),
                        unreachable && enabled.contains(node)
                                ? new Verdict(Health.SUSPECT, RegionOutages.REASON)
                                : verdict(node, mass || (node.cutOff() && !settled), witnessed));
            }
        });
        return new Assessment(suspected, verdicts);
    }

    /** Returns the silence after which a node may lose its health, and must send several heartbeats to regain it. */
    Duration interruption() {
        return Collections.min(List.of(failoverAfter(), config.suspectAfter()));
    }

    private Verdict verdict(Observation node, boolean mass, boolean witnessed) {
        Signals signals = node.signals();
        boolean down = isHostDown(signals);
        if (down && witnessed && !mass) {
            return new Verdict(Health.OFFLINE, "unreachable");
        }
        if (isLongSilent(node) && !mass) {
            return new Verdict(Health.OFFLINE, "silent");
        }
        if (down || reached(signals.silence(), config.suspectAfter())) {
            return new Verdict(
                    node.health() == Health.OFFLINE ? Health.OFFLINE : Health.SUSPECT,
                    signals.report().restarting() ? "agent_restarting" : "silent");
        }
        boolean returned =
                node.heartbeats() >= config.heartbeatsToReturn() && !reached(signals.silence(), interruption());
        return new Verdict(returned ? Health.ONLINE : node.health(), "heartbeat");
    }

    /** Whether all three signals worked until recently, and all report that the host is down. */
    private boolean isHostDown(Signals signals) {
        // An operator who raises the slow timeout wants to ride out longer outages.
        if (config.offlineAfter().compareTo(ClusterConfig.DEFAULT.detection().offlineAfter()) > 0) {
            return false;
        }
        Duration recently = signals.silence().plus(BLOCKED_AFTER);
        boolean gossipLost = (signals.gossip() == MemberState.FAILED || signals.gossip() == MemberState.LEFT)
                && !reached(signals.gossipAge(), recently);
        boolean probeLost = !reached(signals.answerAge(), recently)
                && reached(signals.hostAge(), failoverAfter())
                && signals.unreachableProbes() >= MIN_UNREACHABLE_PROBES;
        // Some firewalls drop connections to a closed port. During a restart, the probe counts only if it was refused.
        boolean portMayBeHidden =
                signals.report().restarting() && signals.hostAge().equals(signals.answerAge());
        return reached(signals.silence(), failoverAfter()) && gossipLost && probeLost && !portMayBeHidden;
    }

    private boolean isLongSilent(Observation node) {
        Signals signals = node.signals();
        boolean restarting = signals.report().restarting() && !reached(signals.silence(), config.restartGrace());
        boolean running = signals.gossip() == MemberState.ALIVE && !reached(signals.answerAge(), config.suspectAfter());
        return reached(signals.silence(), config.offlineAfter()) && !node.linked() && !restarting && !running;
    }

    private Duration failoverAfter() {
        boolean tolerant = config.suspectAfter()
                        .compareTo(ClusterConfig.DEFAULT.detection().suspectAfter())
                > 0;
        return Collections.max(List.of(
                config.failoverAfter(),
                config.heartbeatEvery().multipliedBy(2),
                tolerant ? config.suspectAfter() : Duration.ZERO));
    }

    private static boolean isSteady(Observation node) {
        return reached(node.signals().steadyFor(), SETTLE);
    }

    private static boolean reached(Duration age, Duration limit) {
        return age.compareTo(limit) >= 0;
    }
}
