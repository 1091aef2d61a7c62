package dev.vt.scheduler.view;

import java.time.Instant;

/**
 * A past replacement of a failed instance that had the group's current hash.
 *
 * @param at when it was replaced, in log time
 * @param reason the instance's failure reason
 */
public record FailureView(String instanceId, String nodeId, Instant at, String reason) {}
