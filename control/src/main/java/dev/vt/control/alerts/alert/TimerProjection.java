package dev.vt.control.alerts.alert;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.eventlog.ViewWrites;

/** Maintains the core view {@code alert_timers}. */
final class TimerProjection extends ResourceProjection<TimerEvent> {
    TimerProjection() {
        super(StoredTimer.TYPE, TimerEvent.CODEC, 1);
    }

    @Override
    protected void project(TimerEvent event, Row row) {
        switch (event) {
            case TimerEvent.Created created ->
                row.set("timer", JsonColumns.text(created)).insert();
            case TimerEvent.Deleted() ->
                ViewWrites.of(row.tx())
                        .add(
                                "DELETE FROM alert_timers WHERE id = ?",
                                row.event().aggregate().id());
        }
    }
}
