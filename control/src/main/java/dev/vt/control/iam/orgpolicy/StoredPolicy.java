package dev.vt.control.iam.orgpolicy;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A row of the view {@code org_policies}. An org has one from the first change of its policy. */
record StoredPolicy(AggregateRow row, OrgPolicy rules) implements Resource {
    static final ResourceType<StoredPolicy> TYPE = new ResourceType<>(
            "org_policy",
            "opol",
            Scope.ORG,
            AggregateTable.of("org_policies", "rules text NOT NULL").indexedBy("org_id"),
            StoredPolicy::of,
            StoredPolicy.class);
    static final String NAME = "rules";

    static StoredPolicy of(ResultSet row) throws SQLException {
        return new StoredPolicy(AggregateRow.of(row), JsonColumns.read(row, "rules", OrgPolicy.class));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }
}
