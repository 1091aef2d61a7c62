package dev.vt.control.apps.scale;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.time.ZoneOffset;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Maintains the core view {@code autoscale_changes}: the latest automatic changes of each process. */
final class AutoscaleProjection implements Projection {
    private static final int MAX_PER_PROCESS = 10;
    private static final String ENV_DELETED = "env.deleted";

    @Override
    public String name() {
        return "autoscale_changes";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return List.of("""
                CREATE TABLE autoscale_changes (
                  env_id text COLLATE "C" NOT NULL,
                  process_type text COLLATE "C" NOT NULL,
                  last_event_id bigint NOT NULL,
                  previous integer NOT NULL,
                  desired integer NOT NULL,
                  reason text NOT NULL,
                  changed_at timestamptz NOT NULL,
                  PRIMARY KEY (env_id, process_type, last_event_id)
                )""");
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(new ViewTable("autoscale_changes", List.of("env_id", "process_type", "last_event_id")));
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.equals(ScaleEvent.AUTOSCALED) || eventType.equals(ENV_DELETED);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        String envId = event.aggregate().id();
        if (event.type().equals(ENV_DELETED)) {
            ViewWrites.of(tx)
                    .update("DELETE FROM autoscale_changes WHERE env_id = :env")
                    .bind("env", envId)
                    .add();
        } else if (ScaleEvent.CODEC.parse(event) instanceof ScaleEvent.Autoscaled step) {
            ViewWrites.of(tx)
                    .update("""
                            INSERT INTO autoscale_changes (env_id, process_type, last_event_id, previous, desired, reason, changed_at)
                            VALUES (:env, :process, :event, :previous, :desired, :reason, :at) ON CONFLICT DO NOTHING""")
                    .bind("env", envId)
                    .bind("process", step.processType())
                    .bind("event", event.eventId())
                    .bind("previous", step.previous())
                    .bind("desired", step.desired())
                    .bind("reason", step.reason())
                    .bind("at", event.occurredAt().atOffset(ZoneOffset.UTC))
                    .add();
            ViewWrites.of(tx)
                    .update("""
                            DELETE FROM autoscale_changes WHERE env_id = :env AND process_type = :process AND last_event_id IN (
                              SELECT last_event_id FROM autoscale_changes WHERE env_id = :env AND process_type = :process
                              ORDER BY last_event_id DESC OFFSET :kept)""")
                    .bind("env", envId)
                    .bind("process", step.processType())
                    .bind("kept", MAX_PER_PROCESS)
                    .add();
        }
    }
}
