package dev.vt.overlay.mesh;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import org.jspecify.annotations.Nullable;

/**
 * One node's view of a peer, as reported in its heartbeat.
 *
 * @param state {@code unknown}, {@code up}, {@code degraded} or {@code down}
 * @param rttMicros the round-trip time of the last reply; absent before the first
 * @param smoothedRttMicros the median of the latest replies; absent before the first
 * @param handshakeAgeS the seconds since the last handshake; absent before the first
 * @param endpoint the underlay endpoint in use
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PeerView(
        String nodeId,
        String state,
        @Nullable Long rttMicros,
        @Nullable Long smoothedRttMicros,
        @Nullable Long handshakeAgeS,
        @Nullable String endpoint,
        long receivedBytes,
        long sentBytes) {}
