package dev.vt.control.network.policy;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/** {@code network_policy.*} → the core view {@code network_policies}. A policy goes with either of its environments. */
final class NetworkPolicyProjection implements Projection {
    private static final String ENV_DELETED = "env.deleted";
    private static final AggregateTable TABLE = AggregateTable.of(
                    "network_policies", "from_env_id text COLLATE \"C\" NOT NULL", "port integer NOT NULL")
            .indexedBy("env_id")
            .indexedBy("from_env_id");

    @Override
    public String name() {
        return "network_policies";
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
        return eventType.startsWith("network_policy.") || eventType.equals(ENV_DELETED);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (event.type().equals(ENV_DELETED)) {
            ViewWrites.of(tx)
                    .update("UPDATE network_policies SET deleted_at = :at, last_event_id = :event"
                            + " WHERE (env_id = :env OR from_env_id = :env) AND deleted_at IS NULL"
                            + " AND last_event_id < :event")
                    .bind("at", event.occurredAt())
                    .bind("event", event.eventId())
                    .bind("env", event.aggregate().id())
                    .add();
            return;
        }
        switch (NetworkPolicyEvent.parse(event.type(), event.payload())) {
            case NetworkPolicyEvent.Created(NetworkPolicy.Opening opening) ->
                TABLE.insert(tx, event, Map.of("from_env_id", opening.fromEnvId(), "port", opening.port()));
            case NetworkPolicyEvent.Deleted() -> TABLE.delete(tx, event);
        }
    }
}
