package dev.vt.control.billing.statement;

import dev.vt.control.billing.metering.Months;
import dev.vt.control.billing.price.PriceLists;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.apply.LogHead;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.util.List;

/** Closes a month with prices if the cluster is so quiet that no other event has. Runs on its reconciler thread. */
record MonthCloser(StateReader state, SystemMutations system, InstantSource clock, PriceLists prices)
        implements Reconciler {
    @Override
    public String name() {
        return "month-closer";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(1);
    }

    @Override
    public ReconcileReport reconcile() {
        YearMonth previous = Months.of(clock.instant()).minusMonths(1);
        Instant lastEvent = state.read(LogHead::read).occurredAt();
        if (!lastEvent.isBefore(Months.end(previous)) || prices.of(previous).isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        NewEvent closed = StatementEvent.CODEC.encode(StatementEvent.KEY, Owner.NONE, new StatementEvent.Closed());
        return ReconcileReport.of(1, List.of(system.asSystem("billing", draft -> draft.append(closed))));
    }
}
