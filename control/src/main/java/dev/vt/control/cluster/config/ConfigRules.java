package dev.vt.control.cluster.config;

import dev.vt.api.node.LogDestination;
import dev.vt.control.cluster.config.ConfigSchema.Violation;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.cluster.config.section.EdgeSection;
import dev.vt.control.cluster.config.section.HaSection;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.cluster.config.section.RaftSection;
import dev.vt.control.cluster.config.section.SchedulerSection;
import dev.vt.control.cluster.config.section.SitesSection;
import dev.vt.control.cluster.config.section.StorageSection;
import dev.vt.images.client.PrivateHosts;
import dev.vt.kernel.lease.LeaseSettings;
import dev.vt.overlay.address.Translation;
import java.util.ArrayList;
import java.util.List;

/** Validates constraints between keys, and produces advice about valid but questionable values. Pure. */
final class ConfigRules {
    /**
     * A warning that does not make the configuration invalid.
     *
     * @param code for example {@code even_voters}
     */
    record Advice(String code, String path, String message) {}

    private ConfigRules() {}

    static List<Violation> violations(ClusterConfig config) {
        List<Violation> out = new ArrayList<>();
        RaftSection raft = config.raft();
        before(out, raft.heartbeat(), raft.electionTimeoutMin(), "raft.heartbeat_ms", "raft.election_timeout_min_ms");
        before(
                out,
                raft.electionTimeoutMin(),
                raft.electionTimeoutMax(),
                "raft.election_timeout_min_ms",
                "raft.election_timeout_max_ms");
        DetectionSection detection = config.detection();
        before(
                out,
                detection.heartbeatEvery(),
                detection.suspectAfter(),
                "detection.heartbeat_every_seconds",
                "detection.suspect_after_seconds");
        before(
                out,
                detection.suspectAfter(),
                detection.offlineAfter(),
                "detection.suspect_after_seconds",
                "detection.offline_after_seconds");
        notAfter(
                out,
                detection.flapWindow(),
                detection.flapStableMax(),
                "detection.flap_window_seconds",
                "detection.flap_stable_max_seconds");
        HaSection ha = config.ha();
        before(
                out,
                ha.guardAckWindow(),
                ha.guardKillAfter(),
                "ha.guard_ack_window_seconds",
                "ha.guard_kill_after_seconds");
        before(
                out,
                ha.guardKillAfter(),
                ha.selfFenceAfter(),
                "ha.guard_kill_after_seconds",
                "ha.self_fence_after_seconds");
        SchedulerSection scheduler = config.scheduler();
        notAfter(
                out,
                scheduler.firstBackoff(),
                scheduler.maxBackoff(),
                "scheduler.first_backoff_seconds",
                "scheduler.max_backoff_seconds");
        NetworkSection network = config.network();
        before(
                out,
                network.echoMissesDegraded(),
                network.echoMissesDown(),
                "network.echo_misses_degraded",
                "network.echo_misses_down");
        if (network.egress().equals("list") && network.egressList().isEmpty()) {
            out.add(new Violation(
                    "conflict", "network.egress_list", "must not be empty if network.egress is list", null));
        }
        network.egressList().stream()
                .filter(each -> !isDestination(each))
                .forEach(each -> out.add(new Violation(
                        "invalid", "network.egress_list", each + " is not of the form [prefix]:port", null)));
        network.allowedPrivateRanges().stream()
                .filter(each -> !isPrefix(each))
                .forEach(each -> out.add(new Violation(
                        "invalid",
                        "network.allowed_private_ranges",
                        each + " is not a prefix such as 192.168.1.0/24 or fd12::/64",
                        null)));
        addresses(out, network.ipv4Pool(), "network.ipv4_pool");
        addresses(out, network.ipv4Excluded(), "network.ipv4_excluded");
        privateHosts(out, config.registry().privateHosts(), "registry.private_hosts");
        privateHosts(out, config.alerts().privateHosts(), "alerts.private_hosts");
        EdgeSection edge = config.edge();
        notAfter(out, edge.connectTimeout(), edge.connectWithin(), "edge.connect_timeout_ms", "edge.connect_within_ms");
        notAfter(out, edge.ejectFor(), edge.ejectMax(), "edge.eject_for_seconds", "edge.eject_max_seconds");
        notAfter(
                out,
                edge.maxConnectionsPerRoute(),
                edge.maxConnections(),
                "edge.max_connections_per_route",
                "edge.max_connections");
        out.addAll(HttpsRules.violations(config));
        StorageSection storage = config.storage();
        before(
                out,
                storage.poolLowPercent(),
                storage.poolWarnPercent(),
                "storage.pool_low_percent",
                "storage.pool_warn_percent");
        for (String each : config.logs().forwarders()) {
            try {
                LogDestination.parse(each.replaceFirst(" .*", ""));
            } catch (IllegalArgumentException e) {
                out.add(new Violation(
                        "invalid",
                        "logs.forwarders",
                        "must be " + LogDestination.FORMS
                                + ", optionally followed by a space and the environment that holds its credentials",
                        null));
            }
        }
        SitesSection sites = config.sites();
        notAfter(out, sites.jobSilence(), sites.jobTimeout(), "sites.job_silence_minutes", "sites.job_timeout_minutes");
        return out;
    }

    private static void privateHosts(List<Violation> out, List<String> entries, String path) {
        entries.stream()
                .filter(each -> !PrivateHosts.isValid(each))
                .forEach(each -> out.add(
                        new Violation("invalid", path, each + " is not a host, host:port or CIDR range", null)));
    }

    private static void addresses(List<Violation> out, List<String> ranges, String path) {
        for (String range : ranges) {
            try {
                Ipv4Range.parse(range);
            } catch (IllegalArgumentException e) {
                out.add(new Violation("invalid", path, range + " is not an IPv4 prefix of /16 to /32", null));
            }
        }
    }

    private static boolean isDestination(String text) {
        int end = text.lastIndexOf("]:");
        return isPrefix(text.substring(1, end)) && Integer.parseInt(text.substring(end + 2)) <= 65_535;
    }

    private static boolean isPrefix(String text) {
        try {
            Translation.prefix(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static <T extends Comparable<T>> void before(
            List<Violation> out, T small, T large, String smallPath, String largePath) {
        if (small.compareTo(large) >= 0) {
            out.add(new Violation("conflict", smallPath, "must be less than " + largePath, null));
        }
    }

    private static <T extends Comparable<T>> void notAfter(
            List<Violation> out, T small, T large, String smallPath, String largePath) {
        if (small.compareTo(large) > 0) {
            out.add(new Violation("conflict", smallPath, "must not be more than " + largePath, null));
        }
    }

    /** @param raft whether the log is in Raft mode */
    static List<Advice> advice(ClusterConfig config, boolean raft) {
        List<Advice> out = new ArrayList<>();
        HaSection ha = config.ha();
        long earliestFence = ha.guardKillAfter()
                .plus(ha.guardAckWindow())
                .plusMillis(LeaseSettings.KILL_MARGIN_MS)
                .toSeconds();
        if (ha.selfFenceAfter().toSeconds() < earliestFence) {
            out.add(new Advice(
                    "fence_waits_longer",
                    "ha.self_fence_after_seconds",
                    "a fence waits at least " + earliestFence + " s, until the guard has certainly killed the VMs"));
        }
        int voters = config.raft().desiredVoters();
        if (voters % 2 == 0) {
            out.add(new Advice(
                    "even_voters",
                    "raft.desired_voters",
                    voters + " voters survive no more failures than " + (voters - 1)));
        }
        if (!raft && voters != ClusterConfig.DEFAULT.raft().desiredVoters()) {
            out.add(new Advice("not_raft", "raft.desired_voters", "has no effect while the log is in direct mode"));
        }
        DetectionSection detection = config.detection();
        DetectionSection defaults = ClusterConfig.DEFAULT.detection();
        if (!detection.failoverAfter().equals(defaults.failoverAfter())
                && detection.offlineAfter().compareTo(defaults.offlineAfter()) > 0) {
            out.add(noEffect(
                    "detection.failover_after_seconds",
                    "detection.offline_after_seconds is above "
                            + defaults.offlineAfter().toSeconds()));
        }
        if (!config.network().egressList().isEmpty()
                && !config.network().egress().equals("list")) {
            out.add(noEffect("network.egress_list", "network.egress is not list"));
        }
        for (ConfigKey key : ConfigSchema.keys()) {
            if (!key.read(config).equals(key.read(ClusterConfig.DEFAULT))) {
                key.noEffect().ifPresent(reason -> out.add(noEffect(key.path(), reason)));
            }
        }
        return out;
    }

    private static Advice noEffect(String path, String reason) {
        return new Advice("no_effect", path, "has no effect: " + reason);
    }
}
