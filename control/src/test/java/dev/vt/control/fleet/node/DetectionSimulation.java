package dev.vt.control.fleet.node;

import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.fleet.liveness.AgentReport;
import dev.vt.control.fleet.liveness.Liveness;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.gossip.MemberState;
import dev.vt.gossip.ProbeResult;
import dev.vt.kernel.Json;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Drives the real {@link Heartbeats}, {@link Liveness} and {@link HealthRule} of one server in virtual time. The network
 * and gossip are models. Times are in milliseconds.
 */
final class DetectionSimulation {
    private static final int STEP = 100;
    private static final int MAX_RETRANSMIT = 12_800;

    /** The state of a machine, as seen from the server. */
    enum Fault {
        NONE,
        /** The host is dead, frozen or cut off. */
        UNREACHABLE,
        AGENT_PAUSED,
        AGENT_DEAD,
        /** Only the gRPC port is blocked. */
        STREAM_BLOCKED
    }

    final class Machine {
        final String id;
        final Set<Health> history = EnumSet.noneOf(Health.class);
        Health health = Health.ONLINE;
        long offlineAt = -1;
        String region = "";
        boolean cutOff;
        boolean gossipBlocked;
        boolean probeBlocked;
        boolean oldAgent;
        /** Whether the host drops connections to a closed port. */
        boolean stealth;

        private Fault fault = Fault.NONE;
        private long heartbeatAt = random.nextInt(5000);
        private long lastHeard;
        private int retransmit = 200;
        private MemberState gossip = MemberState.UNKNOWN;
        private long gossipChangesAt = -1;
        private @Nullable ProbeResult probe;
        private long probeEndsAt;

        Machine(int number) {
            this.id = "node_" + number;
        }

        void set(Fault next) {
            fault = next;
        }

        void announceRestart() {
            heartbeat(true);
            fault = Fault.AGENT_DEAD;
            gossip = MemberState.LEFT;
        }

        private void heartbeat(boolean restarting) {
            heartbeats.heartbeat(id, clock.instant(), 0, Json.object());
            heartbeats
                    .liveness()
                    .reported(id, oldAgent ? AgentReport.NONE : new AgentReport(7403, 7410, 1, restarting));
            lastHeard = now;
        }

        /** TCP repeats a lost segment with exponential backoff. */
        private void stream() {
            if (now < heartbeatAt) {
                return;
            }
            if (fault == Fault.NONE && !lost()) {
                heartbeat(false);
                heartbeatAt = now + config.heartbeatEvery().toMillis();
                retransmit = 200;
            } else if (fault != Fault.AGENT_PAUSED) {
                heartbeatAt = now + retransmit;
                retransmit = Math.min(MAX_RETRANSMIT, retransmit * 2);
            }
        }

        private void gossip() {
            boolean alive = (fault == Fault.NONE || fault == Fault.STREAM_BLOCKED) && !gossipBlocked && !oldAgent;
            if (alive == (gossip == MemberState.ALIVE)) {
                gossipChangesAt = -1;
                // Under loss, gossip wrongly gives up a member far more often than the real protocol does.
                if (alive && random.nextDouble() < loss / 50) {
                    gossip = MemberState.FAILED;
                }
            } else if (gossipChangesAt < 0) {
                gossipChangesAt = now + (alive ? random.nextInt(500, 6000) : random.nextInt(3000, 10_000));
            } else if (now >= gossipChangesAt) {
                gossip = alive ? MemberState.ALIVE : MemberState.FAILED;
            }
        }

        private void startProbe() {
            if (fault == Fault.UNREACHABLE
                    || probeBlocked
                    || (stealth && fault == Fault.AGENT_DEAD)
                    || lost()
                    || lost()) {
                probe = ProbeResult.UNREACHABLE;
            } else if (fault == Fault.AGENT_DEAD) {
                probe = ProbeResult.REFUSED;
            } else {
                probe = fault == Fault.AGENT_PAUSED || lost() ? ProbeResult.UNANSWERED : ProbeResult.OK;
            }
            probeEndsAt = now + (probe == ProbeResult.OK || probe == ProbeResult.REFUSED ? 0 : 1000);
        }

        private HealthRule.Observation observation() {
            boolean linked = fault != Fault.AGENT_DEAD && now - lastHeard < 30_000;
            int count = heartbeats.last(id).map(Heartbeats.Last::count).orElse(0);
            return new HealthRule.Observation(
                    id, health, false, count, linked, heartbeats.liveness().signals(id), region, cutOff);
        }
    }

    final Random random;
    final List<Machine> machines = new ArrayList<>();
    long now;
    double loss;
    boolean leader = true;

    private final DetectionSection config;
    private final Clock clock = new Clock() {
        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(now);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
        }
    };
    private Heartbeats heartbeats;

    /** @param size the number of nodes */
    DetectionSimulation(long seed, int size, DetectionSection config) {
        this.random = new Random(seed * 7919);
        this.config = config;
        restartServer();
        IntStream.range(0, size).forEach(number -> machines.add(new Machine(number)));
    }

    void restartServer() {
        heartbeats = new Heartbeats(clock, () -> config);
        machines.forEach(machine -> {
            machine.gossip = MemberState.UNKNOWN;
            machine.probe = null;
        });
    }

    /** Stops the server's process. On waking, it decides before it has read anything, and its timers have expired. */
    void pauseServer(long millis) {
        now += millis;
        for (Machine machine : machines) {
            machine.gossip = MemberState.FAILED;
            heartbeats.liveness().gossiped(machine.id, MemberState.FAILED);
            machine.heartbeatAt = now + random.nextInt(3000);
        }
        decide();
    }

    NodeSignals signals(Machine machine) {
        return heartbeats.signals(machine.id);
    }

    void run(long millis) {
        Liveness liveness = heartbeats.liveness();
        for (long end = now + millis; now < end; now += STEP) {
            boolean tick = now % Liveness.TICK.toMillis() < STEP;
            if (tick) {
                liveness.tick();
            }
            for (Machine machine : machines) {
                machine.stream();
                machine.gossip();
                if (tick) {
                    liveness.gossiped(machine.id, machine.gossip);
                }
                if (tick && liveness.startProbe(machine.id)) {
                    machine.startProbe();
                }
                if (machine.probe != null && now > machine.probeEndsAt) {
                    liveness.probed(machine.id, machine.probe);
                    machine.probe = null;
                }
            }
            if (leader && now % 1000 < STEP) {
                decide();
            }
        }
    }

    private void decide() {
        Map<String, HealthRule.Verdict> verdicts = new HealthRule(config)
                .assess(machines.stream().map(Machine::observation).toList())
                .verdicts();
        for (Machine machine : machines) {
            HealthRule.Verdict verdict = Objects.requireNonNull(verdicts.get(machine.id));
            machine.health = verdict.health();
            machine.cutOff = verdict.health() == Health.SUSPECT
                    && (machine.cutOff || verdict.reason().equals(RegionOutages.REASON));
            machine.history.add(machine.health);
            if (machine.health == Health.OFFLINE && machine.offlineAt < 0) {
                machine.offlineAt = now;
            }
        }
    }

    private boolean lost() {
        return random.nextDouble() < loss;
    }
}
