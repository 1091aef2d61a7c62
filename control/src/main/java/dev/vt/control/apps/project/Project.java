package dev.vt.control.apps.project;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A group of apps in an org. */
public record Project(@JsonUnwrapped AggregateRow row, String name, String description) implements Resource {
    static final ResourceType<Project> TYPE = new ResourceType<>(
            "project",
            "prj",
            Scope.ORG,
            AggregateTable.of("projects", "name text COLLATE \"C\" NOT NULL", "description text NOT NULL")
                    .indexedBy("org_id, name"),
            Project::of,
            Project.class);

    static Project of(ResultSet row) throws SQLException {
        return new Project(AggregateRow.of(row), row.getString("name"), row.getString("description"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }
}
