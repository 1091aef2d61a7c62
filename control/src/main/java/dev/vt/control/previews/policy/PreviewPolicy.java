package dev.vt.control.previews.policy;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Enables previews for an app. Its environment is the template. */
public record PreviewPolicy(@JsonUnwrapped AggregateRow row, Settings settings) implements Resource {
    static final ResourceType<PreviewPolicy> TYPE = new ResourceType<>(
            "preview_policy",
            "ppol",
            Scope.ENV,
            AggregateTable.of("preview_policies", "settings text NOT NULL").indexedBy("app_id"),
            PreviewPolicy::of,
            PreviewPolicy.class);

    /** The limits and contents of each preview. */
    @Ref("PreviewSettings")
    public record Settings(
            int lifetimeSeconds,
            int maxPreviews,
            long maxMemoryBytes,
            long maxVolumeBytes,
            int sleepAfterSeconds,
            @OmitEmpty String passwordSha256,
            @Nullable Fork database) {
        static final Settings DEFAULT = new Settings(3 * 86_400, 10, 1L << 30, 10L << 30, 300, "", null);
    }

    /** The database that each preview gets a fork of. */
    @Ref("PreviewFork")
    public record Fork(@Schema.Id("pg") String sourceId, String variable, long memoryBytes, boolean scrubbed) {}

    static PreviewPolicy of(ResultSet row) throws SQLException {
        return new PreviewPolicy(AggregateRow.of(row), JsonColumns.read(row, "settings", Settings.class));
    }

    public String templateEnvId() {
        return requireNonNull(row.envId());
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return "previews";
    }
}
