package dev.vt.control.fleet.liveness;

import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.gossip.MemberState;
import dev.vt.gossip.ProbeResult;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Records the signals of each node in this server's memory. Thread-safe. */
public final class Liveness {
    /** The interval at which {@link #tick} must be called. */
    public static final Duration TICK = Duration.ofMillis(500);

    /** The interval of agents that predate {@code detection.heartbeat_every_seconds}. */
    private static final Duration FIXED_HEARTBEAT = Duration.ofSeconds(5);

    private static final Duration HEARTBEAT_DELAY = Duration.ofSeconds(2);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration PROBE_RETRY = Duration.ofSeconds(1);

    /** The times are those of the observer clock. */
    private static final class Track {
        private Duration heard = Duration.ZERO;
        private Duration contact = Signals.NEVER.negated();
        private Duration contactSince = Duration.ZERO;
        private MemberState gossip = MemberState.UNKNOWN;
        private Duration gossipSince = Duration.ZERO;
        private ProbeResult probe = ProbeResult.UNKNOWN;
        private boolean probing;
        private Duration probeStarted = Signals.NEVER.negated();
        private int unreachableProbes;
        private Duration answered = Signals.NEVER.negated();
        private Duration hostSeen = Signals.NEVER.negated();
        private AgentReport report = AgentReport.NONE;
        private Duration reportSince = Duration.ZERO;
    }

    private final ObserverClock clock;
    private final Supplier<DetectionSection> config;
    private final Map<String, Track> tracks = new HashMap<>();

    public Liveness(Clock clock, Supplier<DetectionSection> config) {
        this.clock = new ObserverClock(clock);
        this.config = config;
    }

    /** Records that this server is running. Time without ticks does not count against any node. */
    public void tick() {
        clock.tick();
    }

    /** Records a message on the node's stream. */
    public synchronized void heard(String nodeId) {
        Track track = track(nodeId);
        track.heard = clock.now();
        contact(track);
    }

    public synchronized void reported(String nodeId, AgentReport report) {
        Track track = track(nodeId);
        if (report.gossipPort() != track.report.gossipPort() || report.healthPort() != track.report.healthPort()) {
            track.reportSince = clock.now();
        }
        track.report = report;
    }

    public synchronized void gossiped(String nodeId, MemberState state) {
        Track track = track(nodeId);
        if (track.gossip != state) {
            track.gossip = state;
            track.gossipSince = clock.now();
        }
    }

    /** Returns whether a probe is due. If so, the caller must probe the node and call {@link #probed}. */
    public synchronized boolean startProbe(String nodeId) {
        Track track = track(nodeId);
        Duration interval = track.probe == ProbeResult.OK ? PROBE_INTERVAL : PROBE_RETRY;
        if (track.probing
                || track.report.healthPort() == 0
                || age(track.probeStarted).compareTo(interval) < 0) {
            return false;
        }
        track.probing = true;
        track.probeStarted = clock.now();
        return true;
    }

    public synchronized void probed(String nodeId, ProbeResult result) {
        Track track = track(nodeId);
        track.probing = false;
        track.probe = result;
        if (result == ProbeResult.UNREACHABLE) {
            track.unreachableProbes++;
            return;
        }
        track.unreachableProbes = 0;
        track.hostSeen = clock.now();
        if (result == ProbeResult.OK) {
            track.answered = track.hostSeen;
            contact(track);
        }
    }

    public synchronized Signals signals(String nodeId) {
        Track track = track(nodeId);
        Duration now = clock.now();
        return new Signals(
                now.minus(track.heard),
                isInterrupted(track) ? Duration.ZERO : now.minus(track.contactSince),
                track.gossip,
                now.minus(track.gossipSince),
                track.probe,
                track.unreachableProbes,
                now.minus(track.answered),
                now.minus(track.hostSeen),
                track.report,
                now.minus(track.reportSince));
    }

    private void contact(Track track) {
        if (isInterrupted(track)) {
            track.contactSince = clock.now();
        }
        track.contact = clock.now();
    }

    private boolean isInterrupted(Track track) {
        Duration configured = config.get().heartbeatEvery();
        Duration interval = configured.compareTo(FIXED_HEARTBEAT) > 0 ? configured : FIXED_HEARTBEAT;
        return age(track.contact).compareTo(interval.plus(HEARTBEAT_DELAY)) > 0;
    }

    private Duration age(Duration time) {
        return clock.now().minus(time);
    }

    private Track track(String nodeId) {
        return tracks.computeIfAbsent(nodeId, _ -> new Track());
    }
}
