package dev.vt.control.sites.backup;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.control.storage.backuppolicy.Attempt;
import dev.vt.control.storage.backuppolicy.RunStatus;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A backup of a site environment. It outlives the environment and the site. */
public record SiteBackup(
        @JsonUnwrapped AggregateRow row,
        @Schema.Id String siteId,
        String siteName,
        @Schema.Id String siteEnvId,
        @Doc("The environment's name on the command line.") String target,
        BackupScope scope,
        BackupReason reason,
        BackupStatus status,
        @Schema.Id String jobId,

        @Doc("A name from backup.stores, or server:ID for the data directory of that server.") @Nullable
        String store,

        @Doc("Everything written before this time is in the backup.") @Nullable
        Instant takenAt,

        @Doc("The size of the archive.") @Nullable Long sizeBytes,
        @Doc("How much the store grew.") @Nullable Long addedBytes,
        @Doc("The checksum of the archive.") @Nullable String sha256,

        @Doc("The newest full backup of an existing environment is retained beyond this time.") @Nullable
        Instant retainUntil,

        @Nullable String error,
        @JsonIgnore int attempt)
        implements Resource {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "site_backups",
                    "site_id text COLLATE \"C\" NOT NULL",
                    "site_name text COLLATE \"C\" NOT NULL",
                    "site_env_id text COLLATE \"C\" NOT NULL",
                    "target text COLLATE \"C\" NOT NULL",
                    "scope text COLLATE \"C\" NOT NULL",
                    "reason text COLLATE \"C\" NOT NULL",
                    "status text COLLATE \"C\" NOT NULL",
                    "job_id text COLLATE \"C\" NOT NULL",
                    "store text",
                    "taken_at timestamptz",
                    "size_bytes bigint",
                    "added_bytes bigint",
                    "sha256 text",
                    "retain_until timestamptz",
                    "error text",
                    "attempt integer NOT NULL DEFAULT 0")
            .indexedBy("site_env_id, id")
            .indexedBy("org_id, id")
            .indexedBy("status");

    public static final ResourceType<SiteBackup> TYPE =
            new ResourceType<>("site_backup", "sbak", Scope.ORG, TABLE, SiteBackup::of, SiteBackup.class);

    static SiteBackup of(ResultSet row) throws SQLException {
        return new SiteBackup(
                AggregateRow.of(row),
                row.getString("site_id"),
                row.getString("site_name"),
                row.getString("site_env_id"),
                row.getString("target"),
                JsonColumns.constant(row, "scope", BackupScope.class),
                JsonColumns.constant(row, "reason", BackupReason.class),
                JsonColumns.constant(row, "status", BackupStatus.class),
                row.getString("job_id"),
                row.getString("store"),
                AggregateRow.nullableInstant(row, "taken_at"),
                row.getObject("size_bytes", Long.class),
                row.getObject("added_bytes", Long.class),
                row.getString("sha256"),
                AggregateRow.nullableInstant(row, "retain_until"),
                row.getString("error"),
                row.getInt("attempt"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return id();
    }

    public String orgId() {
        return requireNonNull(row.orgId());
    }

    /** Returns this backup as the backup policy sees it. */
    Attempt summary() {
        RunStatus run = switch (status) {
            case PENDING, RUNNING -> RunStatus.RUNNING;
            case COMPLETED, EXPIRED -> RunStatus.SUCCEEDED;
            case FAILED -> RunStatus.FAILED;
        };
        return new Attempt(id(), run, row.createdAt(), status == BackupStatus.COMPLETED, error);
    }

    /** Each attempt has its own tag, so that a late snapshot of an abandoned attempt is never read. */
    String tag(int ofAttempt) {
        return id() + "_" + ofAttempt;
    }

    void append(Draft draft, SiteBackupEvent event) {
        draft.expect(key(), row.resourceVersion()).append(SiteBackupEvent.CODEC.encode(key(), owner(), event));
    }
}
