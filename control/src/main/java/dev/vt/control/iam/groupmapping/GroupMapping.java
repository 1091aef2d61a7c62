package dev.vt.control.iam.groupmapping;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Gives the members of a provider's group a role on a resource. */
public record GroupMapping(
        @JsonUnwrapped AggregateRow row,
        String providerId,
        String provider,
        String group,
        String role,

        @Doc("The id of the org, or of a project, app, environment or site.")
        String resource)
        implements Resource {
    static final ResourceType<GroupMapping> TYPE = new ResourceType<>(
            "group_mapping",
            "gmap",
            Scope.ORG,
            AggregateTable.of(
                            "group_mappings",
                            "provider_id text COLLATE \"C\" NOT NULL",
                            "provider text NOT NULL",
                            "group_name text NOT NULL",
                            "role text NOT NULL",
                            "resource text NOT NULL")
                    .indexedBy("provider_id"),
            GroupMapping::of,
            GroupMapping.class);

    static GroupMapping of(ResultSet row) throws SQLException {
        return new GroupMapping(
                AggregateRow.of(row),
                row.getString("provider_id"),
                row.getString("provider"),
                row.getString("group_name"),
                row.getString("role"),
                row.getString("resource"));
    }

    @Override
    public String name() {
        return group;
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    boolean matches(List<String> groups) {
        return !row.deleted() && groups.contains(group);
    }
}
