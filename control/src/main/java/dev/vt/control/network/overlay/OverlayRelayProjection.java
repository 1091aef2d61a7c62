package dev.vt.control.network.overlay;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/** Projects {@code overlay_relay.*} events into the core view {@code overlay_relays}. */
final class OverlayRelayProjection implements Projection {
    private static final AggregateTable TABLE = AggregateTable.of(
            "overlay_relays",
            "node_id text COLLATE \"C\" NOT NULL",
            "other_node_id text COLLATE \"C\" NOT NULL",
            "via_node_id text COLLATE \"C\" NOT NULL");

    @Override
    public String name() {
        return "overlay_relays";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return TABLE.ddl();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(TABLE.view());
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.equals(OverlayRelays.CREATED) || eventType.equals(OverlayRelays.DELETED);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (event.type().equals(OverlayRelays.DELETED)) {
            TABLE.delete(tx, event);
            return;
        }
        TABLE.insert(
                tx,
                event,
                Map.of(
                        "node_id", event.payload().path("node_id").asText(),
                        "other_node_id", event.payload().path("other_node_id").asText(),
                        "via_node_id", event.payload().path("via_node_id").asText()));
    }
}
