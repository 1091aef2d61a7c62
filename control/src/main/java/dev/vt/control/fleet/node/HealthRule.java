package dev.vt.control.fleet.node;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.fleet.liveness.Signals;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.gossip.MemberState;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
     */
    record Observation(
            String nodeId, Health health, boolean disabled, int heartbeats, boolean linked, Signals signals) {}

    record Verdict(Health health, String reason) {}

    /** @param verdicts by node id */
    record Assessment(boolean massSuspicion, Map<String, Verdict> verdicts) {}

    private final DetectionSection config;

    HealthRule(DetectionSection config) {
        this.config = config;
    }

    Assessment assess(List<Observation> nodes) {
        List<Observation> expected =
                nodes.stream().filter(node -> node.health() != Health.OFFLINE).toList();
        long unsteady = expected.stream()
                .filter(node -> !node.disabled() && !isSteady(node))
                .count();
        boolean mass = unsteady > 1 && unsteady * 100 > (long) expected.size() * config.massSuspicionPercent();
        // Without a node in steady contact, this server may be the one that is cut off.
        boolean witnessed = nodes.stream().anyMatch(HealthRule::isSteady);
        Map<String, Verdict> verdicts = new HashMap<>();
        nodes.forEach(node -> verdicts.put(node.nodeId(), verdict(node, mass, witnessed)));
        return new Assessment(mass, verdicts);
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
