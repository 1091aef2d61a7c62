package dev.vt.control.cluster.time;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.ClockEvents;
import java.time.Instant;

/** The events of the cluster's time. The log itself also acts on them; see {@link ClockEvents}. */
sealed interface ClockEvent {
    EventCodec<ClockEvent> CODEC = EventCodec.of(ClockEvent.class, "clock");
    AggregateKey KEY = new AggregateKey("clock", "cluster");
    int FEATURE_LEVEL = 6;

    /** @param from the last time that is not in doubt */
    @EventType(ClockEvents.JUMPED)
    record Jumped(
            @Schema.Text(max = 40) Instant from,
            @Schema.Text(max = 40) Instant holdUntil) implements ClockEvent {}

    @EventType(ClockEvents.CONFIRMED)
    record Confirmed() implements ClockEvent {}

    /** @param from the log's time before this event */
    @EventType(ClockEvents.REWOUND)
    record Rewound(@Schema.Text(max = 40) Instant from) implements ClockEvent {}
}
