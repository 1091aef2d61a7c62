package dev.vt.control.network.egress;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import dev.vt.kernel.CanonicalJson;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Projects {@code env.egress_set} events into the core view {@code env_egress}. */
final class EgressProjection implements Projection {
    static final String SET = "env.egress_set";

    @Override
    public String name() {
        return "env_egress";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return List.of("""
                CREATE TABLE env_egress (
                  env_id text COLLATE "C" PRIMARY KEY,
                  org_id text COLLATE "C" NOT NULL,
                  egress text COLLATE "C" NOT NULL,
                  last_event_id bigint NOT NULL
                )""");
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(new ViewTable("env_egress", List.of("env_id")));
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.equals(SET);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        ViewWrites.of(tx)
                .update("""
                        INSERT INTO env_egress AS old (env_id, org_id, egress, last_event_id)
                        VALUES (:env, :org, :egress, :event)
                        ON CONFLICT (env_id) DO UPDATE SET egress = :egress, last_event_id = :event
                        WHERE old.last_event_id < :event""")
                .bind("env", event.aggregate().id())
                .bind("org", event.owner().orgId())
                .bind("egress", CanonicalJson.text(Egress.parse(event.payload()).json()))
                .bind("event", event.eventId())
                .add();
    }
}
