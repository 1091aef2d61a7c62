package dev.vt.scheduler;

import dev.vt.scheduler.view.GroupKey;

/**
 * Replicas of a group that belong in an unavailable region and have been assigned to a fallback region.
 *
 * @param ready how many of the copies are ready
 */
public record Displacement(GroupKey group, String from, String to, int count, int ready) {}
