package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import java.time.Duration;

/**
 * Detection of node failures.
 *
 * @param suspectAfter the time without a heartbeat after which a node is suspect
 * @param offlineAfter the time without a heartbeat after which a node is offline, if a second signal confirms it
 * @param heartbeatsToReturn the number of heartbeats that an offline node must send before it is used again
 * @param massSuspicionPercent if more than this percentage of nodes is suspect, no node is evicted for missed
 *     heartbeats
 * @param flapChanges how often a node must stop being online within the flap window to count as flapping
 * @param flapWindow the window for counting health changes, and the initial time that a flapping node must stay
 *     stable
 * @param flapStableMax the maximum time that a flapping node must stay stable
 * @param clockSkewMax the clock offset above which a node gets new work only if no other node fits
 * @param heartbeatEvery the interval between agent heartbeats
 * @param clockOffsetAdvice the clock offset above which a warning is reported
 * @param failoverAfter the time after which a node is offline if heartbeats, gossip and probes have all lost it; at least
 *     two heartbeat intervals, and the suspect timeout if that is above its default; not
 *     used while the offline timeout is above its default
 * @param restartGrace the time for which a node is not offline after its agent announced a restart
 */
public record DetectionSection(
        @Key(value = 15, min = 5, max = 3600, unit = Unit.SECONDS)
        Duration suspectAfter,

        @Key(value = 60, min = 10, max = 86400, unit = Unit.SECONDS)
        Duration offlineAfter,

        @Key(value = 3, min = 1, max = 100) int heartbeatsToReturn,
        @Key(value = 50, min = 10, max = 100) int massSuspicionPercent,
        @Key(value = 3, min = 2, max = 100) int flapChanges,

        @Key(value = 600, min = 60, max = 86400, unit = Unit.SECONDS)
        Duration flapWindow,

        @Key(value = 7200, min = 60, max = 604800, unit = Unit.SECONDS)
        Duration flapStableMax,

        @Key(value = 5000, min = 100, max = 600000, unit = Unit.MS)
        Duration clockSkewMax,

        @Key(value = 5, min = 1, max = 60, unit = Unit.SECONDS)
        Duration heartbeatEvery,

        @Key(value = 500, min = 10, max = 600000, unit = Unit.MS)
        Duration clockOffsetAdvice,

        @Key(value = 10, min = 8, max = 3600, unit = Unit.SECONDS)
        Duration failoverAfter,

        @Key(value = 180, max = 3600, unit = Unit.SECONDS) Duration restartGrace) {}
