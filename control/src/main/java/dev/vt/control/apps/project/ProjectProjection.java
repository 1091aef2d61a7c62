package dev.vt.control.apps.project;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/** {@code project.*} → the core view {@code projects}. */
final class ProjectProjection implements Projection {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "projects", "name text COLLATE \"C\" NOT NULL", "description text NOT NULL")
            .indexedBy("org_id, name");

    @Override
    public String name() {
        return "projects";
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
        return eventType.startsWith("project.");
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        switch (ProjectEvent.CODEC.parse(event)) {
            case ProjectEvent.Created(String name, String description) ->
                TABLE.insert(tx, event, Map.of("name", name, "description", description));
            case ProjectEvent.Updated(var name, var description) -> {
                Map<String, Object> changed = new TreeMap<>();
                if (name != null) {
                    changed.put("name", name);
                }
                if (description != null) {
                    changed.put("description", description);
                }
                TABLE.update(tx, event, changed);
            }
            case ProjectEvent.Deleted() -> TABLE.delete(tx, event);
        }
    }
}
