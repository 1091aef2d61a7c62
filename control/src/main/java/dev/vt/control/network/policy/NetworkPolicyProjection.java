package dev.vt.control.network.policy;

import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import org.jdbi.v3.core.Handle;

/** Maintains the core view {@code network_policies}. Deleting either environment of a policy deletes the policy. */
final class NetworkPolicyProjection extends ResourceProjection<NetworkPolicyEvent> {
    private static final String ENV_DELETED = "env.deleted";

    NetworkPolicyProjection() {
        super(NetworkPolicy.TYPE, NetworkPolicyEvent.CODEC, 1);
    }

    @Override
    public boolean handles(String eventType) {
        return super.handles(eventType) || eventType.equals(ENV_DELETED);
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
        } else {
            super.apply(event, tx);
        }
    }

    @Override
    protected void project(NetworkPolicyEvent event, Row row) {
        switch (event) {
            case NetworkPolicyEvent.Created created ->
                row.set("from_env_id", created.fromEnvId())
                        .set("port", created.port())
                        .insert();
            case NetworkPolicyEvent.Deleted() -> row.delete();
        }
    }
}
