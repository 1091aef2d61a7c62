package dev.vt.control.alerts.alert;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.eventlog.ViewWrites;

/** Maintains the core view {@code alerts}. */
final class AlertProjection extends ResourceProjection<AlertEvent> {
    AlertProjection() {
        super(Alert.TYPE, AlertEvent.CODEC, 1);
    }

    @Override
    protected void project(AlertEvent event, Row row) {
        switch (event) {
            case AlertEvent.Opened(var cause, var content) ->
                row.set("state", JsonColumns.text(Alert.State.OPEN))
                        .set("cause", cause)
                        .set("content", JsonColumns.text(content))
                        .insert();
            case AlertEvent.Updated(var content) ->
                row.set("content", JsonColumns.text(content)).update();
            case AlertEvent.Resolved() ->
                row.set("state", JsonColumns.text(Alert.State.RESOLVED))
                        .set("resolved_at", row.event().occurredAt())
                        .update();
            case AlertEvent.Deleted() ->
                ViewWrites.of(row.tx())
                        .add(
                                "DELETE FROM alerts WHERE id = ?",
                                row.event().aggregate().id());
        }
    }
}
