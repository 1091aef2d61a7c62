package dev.vt.control.billing.price;

import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.eventlog.AggregateKey;

/** The events of the cluster's prices, which are one aggregate. */
sealed interface PriceEvent {
    EventCodec<PriceEvent> CODEC = EventCodec.of(PriceEvent.class, "price_list");
    AggregateKey KEY = new AggregateKey("price_list", "cluster");

    /** Replaces the list that starts in the same month. */
    @EventType("price_list.set")
    record ListSet(PriceList list) implements PriceEvent {}
}
