package dev.vt.control.billing.statement;

import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.eventlog.AggregateKey;

/** The events of statements. */
sealed interface StatementEvent {
    EventCodec<StatementEvent> CODEC = EventCodec.of(StatementEvent.class, "statement");
    AggregateKey KEY = new AggregateKey("statement", "cluster");

    /** Only its time matters: any event closes the months before it. */
    @EventType("statement.closed")
    record Closed() implements StatementEvent {}
}
