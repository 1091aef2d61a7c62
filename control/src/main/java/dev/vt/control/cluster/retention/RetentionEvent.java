package dev.vt.control.cluster.retention;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.framework.resource.History;
import java.util.List;

/** The events of retention. Their aggregate uses the cluster's id. */
sealed interface RetentionEvent {
    EventCodec<RetentionEvent> CODEC = EventCodec.of(RetentionEvent.class, "retention");

    int MAX_IDS = 200;

    /** The feature level that introduced these events. */
    int FEATURE_LEVEL = 4;

    /** The rows with these ids were removed from a view. */
    @EventType("retention.applied")
    record Applied(
            History.Kind kind,
            @Schema.Size(min = 1, max = MAX_IDS) List<@Schema.Id String> ids) implements RetentionEvent {
        public Applied {
            ids = List.copyOf(ids);
        }
    }
}
