package dev.vt.control.alerts.channel;

import dev.vt.control.framework.overview.ActiveProblem.Severity;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import org.jspecify.annotations.Nullable;

/** Maintains the core view {@code alert_channels}. */
final class ChannelProjection extends ResourceProjection<ChannelEvent> {
    ChannelProjection() {
        super(Channel.TYPE, ChannelEvent.CODEC, 1);
    }

    @Override
    protected void project(ChannelEvent event, Row row) {
        switch (event) {
            case ChannelEvent.Created(var name, var type, var minSeverity, var host, var email) ->
                settings(row, minSeverity, host, email)
                        .set("name", name)
                        .set("type", JsonColumns.text(type))
                        .insert();
            case ChannelEvent.Updated(var minSeverity, var host, var email) ->
                settings(row, minSeverity, host, email).update();
            case ChannelEvent.Deleted() -> row.delete();
        }
    }

    private static Row settings(Row row, Severity minSeverity, String host, @Nullable EmailSettings email) {
        return row.set("min_severity", JsonColumns.text(minSeverity))
                .set("host", host)
                .set("email", JsonColumns.text(email));
    }
}
