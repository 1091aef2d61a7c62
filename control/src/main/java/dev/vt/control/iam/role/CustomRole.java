package dev.vt.control.iam.role;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** A named set of scopes. */
public record CustomRole(@JsonUnwrapped AggregateRow row, String name, String description, List<String> scopes)
        implements Resource {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "roles", "name text COLLATE \"C\" NOT NULL", "description text NOT NULL", "scopes text NOT NULL")
            .indexedBy("org_id, name");

    static final ResourceType<CustomRole> TYPE =
            new ResourceType<>("role", "role", Scope.ORG, TABLE, CustomRole::of, CustomRole.class);

    static CustomRole of(ResultSet row) throws SQLException {
        return new CustomRole(
                AggregateRow.of(row),
                row.getString("name"),
                row.getString("description"),
                List.of(row.getString("scopes").split(" ")));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }
}
