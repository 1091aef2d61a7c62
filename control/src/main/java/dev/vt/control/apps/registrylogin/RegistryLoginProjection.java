package dev.vt.control.apps.registrylogin;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/** Projects {@code registry_login.*} events into the core view {@code registry_logins}. */
final class RegistryLoginProjection implements Projection {
    private static final AggregateTable TABLE = AggregateTable.of("registry_logins", "host text COLLATE \"C\" NOT NULL")
            .indexedBy("org_id");

    @Override
    public String name() {
        return TABLE.name();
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
        return eventType.startsWith(RegistryLogin.KIND + ".");
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        switch (event.type()) {
            case RegistryLogin.CREATED ->
                TABLE.insert(
                        tx, event, Map.of("host", event.payload().path("host").asText()));
            case RegistryLogin.UPDATED -> TABLE.update(tx, event, Map.of());
            case RegistryLogin.DELETED -> TABLE.delete(tx, event);
            default -> throw new IllegalArgumentException("not a registry login event: " + event.type());
        }
    }
}
