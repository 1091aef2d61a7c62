package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import java.time.Duration;

/**
 * High availability: fencing, and restarting VMs on another node.
 *
 * @param guardKillAfter the time after the last lease renewal at which a node kills its self-fencing VMs
 * @param guardAckWindow the maximum age of an acknowledgement that renews a lease, and the silence after which the
 *     leader suspends a lease; values below 2 s count as 2 s
 * @param selfFenceAfter the silence after which a node counts as having fenced itself, if other nodes confirm it
 * @param deviceWithin the timeout of the fence hook
 * @param maxRestartsPerHour the limit on restarts of a VM, after which it reports {@code restart_limit}
 * @param agentRestartGrace how long a lease lasts while the node's agent restarts gracefully
 */
public record HaSection(
        @Key(value = 15, min = 5, max = 600, unit = Unit.SECONDS)
        Duration guardKillAfter,

        @Key(value = 4, min = 1, max = 300, unit = Unit.SECONDS)
        Duration guardAckWindow,

        @Key(value = 23, min = 10, max = 3600, unit = Unit.SECONDS)
        Duration selfFenceAfter,

        @Key(value = 30, min = 5, max = 600, unit = Unit.SECONDS)
        Duration deviceWithin,

        @Key(value = 3, max = 100) int maxRestartsPerHour,

        @Key(value = 90, max = 3600, unit = Unit.SECONDS) Duration agentRestartGrace) {}
