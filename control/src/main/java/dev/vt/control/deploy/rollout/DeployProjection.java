package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.desired.DesiredRelease;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import dev.vt.kernel.CanonicalJson;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Projects {@code deploy.*} events into the core view {@code deploys}. */
final class DeployProjection implements Projection {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "deploys",
                    "kind text COLLATE \"C\" NOT NULL",
                    "release_id text COLLATE \"C\" NOT NULL",
                    "process_types text COLLATE \"C\" NOT NULL",
                    "strategy text COLLATE \"C\" NOT NULL",
                    "plan_hash text COLLATE \"C\" NOT NULL",
                    "previous text COLLATE \"C\" NOT NULL",
                    "gate text COLLATE \"C\"",
                    "applied boolean NOT NULL",
                    "status text COLLATE \"C\" NOT NULL",
                    "reason_code text COLLATE \"C\"",
                    "detail text COLLATE \"C\"",
                    "message text COLLATE \"C\"")
            .indexedBy("env_id, id")
            .indexedBy("status");

    @Override
    public String name() {
        return "deploys";
    }

    @Override
    public int codeVersion() {
        return 2;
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
        return eventType.startsWith("deploy.") || eventType.equals(DesiredRelease.EVENT);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (event.type().equals(DesiredRelease.EVENT)) {
            if (!DesiredRelease.appliesDeploy(event)) {
                return;
            }
            ViewWrites.of(tx)
                    .add(
                            "UPDATE deploys SET applied = true WHERE id = ? AND NOT applied",
                            event.payload().path("deploy_id").asText());
            return;
        }
        switch (DeployEvent.CODEC.parse(event)) {
            case DeployEvent.Created created -> {
                Map<String, @Nullable Object> columns = new TreeMap<>();
                columns.put("kind", created.kind());
                columns.put("release_id", created.releaseId());
                columns.put("process_types", CanonicalJson.text(event.payload().path("process_types")));
                columns.put("strategy", created.strategy());
                columns.put("plan_hash", created.planHash());
                columns.put("previous", CanonicalJson.text(event.payload().path("previous")));
                columns.put("status", DeployStatus.QUEUED.text());
                columns.put(
                        "gate",
                        created.gate() == null
                                ? null
                                : CanonicalJson.text(event.payload().path("gate")));
                columns.put("applied", created.gate() == null);
                TABLE.insert(tx, event, columns);
            }
            case DeployEvent.StatusChanged changed -> {
                Map<String, @Nullable Object> columns = new TreeMap<>();
                columns.put("status", changed.status().text());
                columns.put("reason_code", changed.reasonCode());
                columns.put("detail", changed.detail());
                columns.put("message", changed.message());
                TABLE.update(tx, event, columns);
            }
        }
    }
}
