package dev.vt.control.apps.env;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.util.List;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** Maintains the core view {@code name_history}: one row for each name that an existing org, app or environment was given. */
final class NameHistoryProjection implements Projection {
    private static final Set<String> NAMING =
            Set.of("org.created", "org.updated", "app.created", "app.updated", "env.created", "env.updated");
    private static final Set<String> DELETING = Set.of("org.deleted", "app.deleted", "env.deleted");

    @Override
    public String name() {
        return "name_history";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return List.of("""
                CREATE TABLE name_history (
                  id text COLLATE "C" NOT NULL,
                  name text COLLATE "C" NOT NULL,
                  named_at timestamptz NOT NULL,
                  last_event_id bigint NOT NULL,
                  PRIMARY KEY (id, last_event_id)
                )""");
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(new ViewTable("name_history", List.of("id", "last_event_id")));
    }

    @Override
    public boolean handles(String eventType) {
        return NAMING.contains(eventType) || DELETING.contains(eventType);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        String id = event.aggregate().id();
        if (DELETING.contains(event.type())) {
            ViewWrites.of(tx).add("DELETE FROM name_history WHERE id = ?", id);
        } else if (event.payload().hasNonNull("name")) {
            ViewWrites.of(tx)
                    .add(
                            "INSERT INTO name_history (id, name, named_at, last_event_id) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
                            id,
                            event.payload().get("name").asText(),
                            event.occurredAt(),
                            event.eventId());
        }
    }
}
