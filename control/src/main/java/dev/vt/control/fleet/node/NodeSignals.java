package dev.vt.control.fleet.node;

import dev.vt.api.node.MissingAddress;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.fleet.liveness.AgentReport;
import dev.vt.control.fleet.liveness.Signals;
import dev.vt.gossip.HealthEndpoint;
import dev.vt.gossip.MemberState;
import dev.vt.gossip.ProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The three signals of a node as this server sees them, for operators.
 *
 * @param conditions the problems that slow down failure detection, or that concern the node's clock
 */
public record NodeSignals(Heartbeat heartbeat, MemberState gossip, ProbeResult probe, List<Condition> conditions) {
    /** The state of a node's heartbeats. */
    public enum Heartbeat {
        OK,
        MISSING,
        /** The agent announced that it is stopping while its VMs keep running. */
        RESTARTING
    }

    /** A problem and what to do about it. */
    public record Condition(Code code, String detail, String fix) {}

    /** The kinds of condition. */
    public enum Code {
        GOSSIP_BLOCKED,
        PROBE_BLOCKED,
        CLOCK_OFFSET,
        /** Gossip or probes fail, and the node's host does not have the address that they are sent to. */
        ADDRESS_MISSING
    }

    /** Gossip and probes get this long to reach a node whose heartbeats arrive. */
    private static final Duration BLOCKED_AFTER = Duration.ofSeconds(20);

    public NodeSignals {
        conditions = List.copyOf(conditions);
    }

    /** Whether all three signals reach the node. */
    public boolean allWork() {
        return heartbeat == Heartbeat.OK && gossip == MemberState.ALIVE && probe == ProbeResult.OK;
    }

    /** @param last the node's latest heartbeat */
    static NodeSignals of(String nodeId, Signals signals, Optional<Heartbeats.Last> last, DetectionSection config) {
        boolean heard = last.isPresent() && signals.silence().compareTo(new HealthRule(config).interruption()) < 0;
        if (signals.report().restarting() || !heard) {
            boolean restarting =
                    signals.report().restarting() && signals.silence().compareTo(config.restartGrace()) < 0;
            return new NodeSignals(
                    restarting ? Heartbeat.RESTARTING : Heartbeat.MISSING,
                    signals.gossip(),
                    signals.probe(),
                    List.of());
        }
        List<Condition> conditions = new ArrayList<>(blocked(signals));
        Optional<MissingAddress> missing =
                NodeAddresses.reported(last.orElseThrow().observed());
        if (missing.isPresent() && !conditions.isEmpty()) {
            conditions.clear();
            conditions.add(addressMissing(nodeId, missing.get()));
        }
        Duration offset = last.orElseThrow().clockOffset();
        if (offset.abs().compareTo(config.clockOffsetAdvice()) > 0) {
            conditions.add(new Condition(
                    Code.CLOCK_OFFSET,
                    "the clock is " + offset.abs().toMillis() + " ms " + (offset.isNegative() ? "behind" : "ahead of")
                            + " this server's",
                    "on the node and the servers: timedatectl set-ntp true"));
        }
        return new NodeSignals(Heartbeat.OK, signals.gossip(), signals.probe(), conditions);
    }

    private static Condition addressMissing(String nodeId, MissingAddress missing) {
        return new Condition(
                Code.ADDRESS_MISSING,
                "its machine does not have the address " + missing.address()
                        + ", at which gossip or probes fail; either the address has"
                        + " changed, or NAT does not forward the ports 7403-7404/udp and "
                        + HealthEndpoint.PORTS.getFirst() + "/tcp",
                "vt nodes set-address " + nodeId + " " + Objects.requireNonNullElse(missing.source(), "ADDRESS"));
    }

    private static List<Condition> blocked(Signals signals) {
        List<Condition> found = new ArrayList<>();
        AgentReport report = signals.report();
        if (!isLong(signals.reportAge())) {
            return found;
        }
        if (report.gossipPort() != 0 && signals.gossip() != MemberState.ALIVE && isLong(signals.gossipAge())) {
            found.add(new Condition(
                    Code.GOSSIP_BLOCKED,
                    "gossip does not reach UDP port " + report.gossipPort()
                            + ", so a failure of the node is detected slowly",
                    "open the gossip ports between all servers and nodes, for example: ufw allow 7403:7404/udp"));
        }
        if (report.healthPort() != 0 && isLong(signals.answerAge())) {
            found.add(new Condition(
                    Code.PROBE_BLOCKED,
                    "probes do not reach TCP port " + report.healthPort()
                            + ", so a failure of the node is detected slowly",
                    "open the port on the node to the servers, for example: ufw allow " + report.healthPort()
                            + "/tcp"));
        }
        return found;
    }

    private static boolean isLong(Duration age) {
        return age.compareTo(BLOCKED_AFTER) >= 0;
    }
}
