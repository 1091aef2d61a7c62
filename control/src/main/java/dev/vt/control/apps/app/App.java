package dev.vt.control.apps.app;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/** An application, which has releases and environments. */
public record App(@JsonUnwrapped AggregateRow row, String name, String description) implements Resource {
    static final ResourceType<App> TYPE = new ResourceType<>(
            "app",
            "app",
            Scope.PROJECT,
            AggregateTable.of("apps", "name text COLLATE \"C\" NOT NULL", "description text NOT NULL")
                    .indexedBy("org_id, name"),
            App::of,
            App.class);

    static App of(ResultSet row) throws SQLException {
        return new App(AggregateRow.of(row), row.getString("name"), row.getString("description"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }
}
