package dev.vt.agent.volume;

import java.time.Instant;

/**
 * A volume status to send to the servers.
 *
 * @param status one of {@code available attaching in_use detaching deleted error}
 * @param reason the reason code; empty if none
 * @param sizeBytes the size of the device, once a running instance can use all of it; 0 if there is none
 */
public record VolumeReport(
        String volumeId, String status, String reason, String detail, long sizeBytes, Instant reportedAt) {}
