package dev.vt.overlay.filter;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;

/** The external traffic of one environment's instances on a node. Only totals are recorded, never content. */
@JsonNaming(SnakeCaseStrategy.class)
public record Traffic(long sentBytes, long receivedBytes, long flows) {}
