package dev.vt.control.compute.policy;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.Strategy;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A placement policy, as stored in the view and returned by the API. */
record PlacementPolicy(
        @JsonUnwrapped AggregateRow row,
        String name,
        @Doc("Absent: the cluster's default.") @Nullable Strategy strategy,
        int priority,
        @Nullable Integer maxPerNode,
        List<PlacementRule> rules)
        implements Resource {
    static final ResourceType<PlacementPolicy> TYPE = new ResourceType<>(
            "placement_policy",
            "ppol",
            Scope.CLUSTER,
            AggregateTable.of(
                            "placement_policies",
                            "name text COLLATE \"C\" NOT NULL",
                            "settings text COLLATE \"C\" NOT NULL")
                    .indexedBy("name"),
            PlacementPolicy::of,
            PlacementPolicy.class);

    static PlacementPolicy of(ResultSet row) throws SQLException {
        PolicySettings settings = JsonColumns.read(row, "settings", PolicySettings.class);
        return new PlacementPolicy(
                AggregateRow.of(row),
                row.getString("name"),
                settings.strategy(),
                Objects.requireNonNull(settings.priority()),
                settings.maxPerNode(),
                settings.rules());
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    PolicySettings settings() {
        return new PolicySettings(strategy, priority, maxPerNode, rules);
    }

    Policy view() {
        return new Policy(
                name,
                strategy,
                rules.stream().map(PlacementRule::view).toList(),
                Objects.requireNonNullElse(maxPerNode, 0),
                priority,
                true);
    }
}
