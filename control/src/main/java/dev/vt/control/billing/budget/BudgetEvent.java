package dev.vt.control.billing.budget;

import dev.vt.control.billing.price.Money;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.eventlog.AggregateKey;

/** The events of a budget. Their owner is the org or project that has it. */
sealed interface BudgetEvent {
    EventCodec<BudgetEvent> CODEC = EventCodec.of(BudgetEvent.class, "budget");

    /** Derives the aggregate from the id of the org or project. */
    static AggregateKey key(String holderId) {
        return new AggregateKey("budget", "bgt" + holderId.substring(holderId.indexOf('_')));
    }

    @EventType("budget.set")
    record AmountSet(@Schema.Text(pattern = Money.PATTERN) String amount, String currency) implements BudgetEvent {}

    @EventType("budget.unset")
    record Unset() implements BudgetEvent {}
}
