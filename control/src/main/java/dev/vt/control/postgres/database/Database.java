package dev.vt.control.postgres.database;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A managed PostgreSQL database.
 *
 * @param appId the app that runs it
 * @param origin null unless it was restored from backups
 * @param failure why it could not be created
 */
public record Database(
        AggregateRow row,
        String name,
        String appId,
        String envId,
        Spec spec,
        @Nullable Origin origin,
        Phase phase,
        @Nullable String failure,
        Topology topology,
        Clients clients,
        Rotations rotations,
        DatabaseSettings settings,
        @Nullable Backups backups,
        @Nullable Run lastImport,
        @Nullable Run lastDrill)
        implements Resource {
    public static final int PORT = 5432;
    public static final String APP_PREFIX = "pg-";
    public static final String ENV = "db";
    public static final String PRIMARY_NAME = "postgres";

    /** Names are unique in the org, as the DNS names of apps are. The row also has the id of a project. */
    public static final ResourceType<Database> TYPE = new ResourceType<>(
            "database",
            "pg",
            Scope.ORG,
            AggregateTable.of(
                            "databases",
                            "name text COLLATE \"C\" NOT NULL",
                            "own_app_id text NOT NULL",
                            "own_env_id text NOT NULL",
                            "spec text NOT NULL",
                            "origin text",
                            "phase text COLLATE \"C\" NOT NULL",
                            "failure text",
                            "topology text NOT NULL",
                            "clients text NOT NULL",
                            "rotations text",
                            "settings text",
                            "backups text",
                            "last_import text",
                            "last_drill text")
                    .indexedBy("org_id, name"),
            Database::of,
            Database.class);

    /** The stage of its lifecycle. */
    public enum Phase {
        CREATING,
        RUNNING,
        FAILED,
        DELETING
    }

    /**
     * The release that runs it, what that release contains, and whether it should have a standby.
     *
     * @param region where its first member is created; empty for the cluster's default. After that, its volumes decide
     * @param standbyRegion empty unless its members are to be in two regions, this one and {@code region}
     */
    public record Spec(
            @Schema.Id("rel") String releaseId,
            String image,
            long memoryBytes,
            long diskBytes,
            @OmitEmpty boolean standby,
            @OmitEmpty String region,
            @OmitEmpty String standbyRegion) {}

    /** The database and the time that a copy is restored from. */
    @Ref("DatabaseOrigin")
    public record Origin(
            @Schema.Id("pg") String databaseId,
            Instant time,

            @Doc("Whether it is a dump of the source in a newer major version.") @OmitEmpty
            boolean upgrade,

            @Doc("Whether the copy is a restore drill, which is deleted automatically.")
            boolean drill,

            @Doc("Whether the copy belongs to a preview, and so has no backups.") @OmitEmpty
            boolean temporary) {}

    /** @param role the PostgreSQL role, which is new for each attachment */
    public record Attachment(@Schema.Id("env") String envId, String variable, String role) {}

    /** @param guarded whether it has ever held the data of a protected environment */
    public record Clients(List<Attachment> attachments, boolean guarded) {
        public Clients {
            attachments = List.copyOf(attachments);
        }

        public Optional<Attachment> of(String envId) {
            return attachments.stream()
                    .filter(each -> each.envId().equals(envId))
                    .findFirst();
        }

        public Clients without(Attachment removed) {
            return new Clients(
                    attachments.stream().filter(each -> !each.equals(removed)).toList(), guarded);
        }
    }

    /** A role that an attachment had before a change of its password. It works until the environment's instances are replaced. */
    public record Rotation(@Schema.Id("env") String envId, String oldRole, Instant startedAt) {}

    public record Rotations(List<Rotation> running) {
        static final Rotations NONE = new Rotations(List.of());

        public Rotations {
            running = List.copyOf(running);
        }

        public boolean includes(String envId) {
            return running.stream().anyMatch(each -> each.envId().equals(envId));
        }

        public List<Rotation> except(String envId) {
            return running.stream().filter(each -> !each.envId().equals(envId)).toList();
        }
    }

    /**
     * Its base backups.
     *
     * @param bases oldest first
     * @param requestedAt when a user asked for one that is not complete yet
     */
    public record Backups(
            String store, List<BaseBackup> bases, @Nullable Instant requestedAt) {
        public Backups(String store, List<BaseBackup> bases) {
            this(store, bases, null);
        }

        public Backups {
            bases = List.copyOf(bases);
        }
    }

    /**
     * A complete base backup.
     *
     * @param firstSegment a restore from it needs no earlier WAL
     * @param consistentAt the earliest time to which it can be restored, by the clock of the instance
     * @param storedAt by the clock of the server, which the schedule and the retention use
     */
    public record BaseBackup(String id, int parts, String firstSegment, Instant consistentAt, Instant storedAt) {
        public String timeline() {
            return RestoreWindow.timelineOf(firstSegment);
        }
    }

    /** An import or a restore drill. */
    @Ref("DatabaseRun")
    public record Run(String id, Status status, @Nullable String detail, Instant updatedAt) {
        /** How it ended, if it has. */
        public enum Status {
            RUNNING,
            SUCCEEDED,
            FAILED
        }

        public static Run started(String id, Instant now) {
            return new Run(id, Status.RUNNING, null, now);
        }

        /** @param failure null if it succeeded */
        public static Run ended(String id, @Nullable String failure, Instant now) {
            return new Run(id, failure == null ? Status.SUCCEEDED : Status.FAILED, failure, now);
        }

        public static boolean isRunning(@Nullable Run run) {
            return run != null && run.status() == Status.RUNNING;
        }
    }

    public static Database of(ResultSet row) throws SQLException {
        return new Database(
                AggregateRow.of(row),
                row.getString("name"),
                row.getString("own_app_id"),
                row.getString("own_env_id"),
                JsonColumns.read(row, "spec", Spec.class),
                JsonColumns.readNullable(row, "origin", Origin.class),
                JsonColumns.constant(row, "phase", Phase.class),
                row.getString("failure"),
                JsonColumns.read(row, "topology", Topology.class),
                JsonColumns.read(row, "clients", Clients.class),
                requireNonNullElse(JsonColumns.readNullable(row, "rotations", Rotations.class), Rotations.NONE),
                requireNonNullElse(
                        JsonColumns.readNullable(row, "settings", DatabaseSettings.class), DatabaseSettings.NONE),
                JsonColumns.readNullable(row, "backups", Backups.class),
                JsonColumns.readNullable(row, "last_import", Run.class),
                JsonColumns.readNullable(row, "last_drill", Run.class));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    public OrgScope org() {
        return new OrgScope(requireNonNull(row.orgId()));
    }

    public Replication replication() {
        return topology.state();
    }

    public boolean isTemporary() {
        return origin != null && origin.temporary();
    }

    public boolean isDrill() {
        return origin != null && origin.drill();
    }

    /** Whether its data comes from its own backups, after the loss of its node. */
    public boolean isRestoredInPlace() {
        return origin != null && origin.databaseId().equals(id());
    }

    public boolean isUpgrade() {
        return origin != null && origin.upgrade();
    }

    public List<BaseBackup> baseBackups() {
        return backups == null ? List.of() : backups.bases();
    }

    public List<String> roles() {
        return Stream.concat(
                        clients.attachments().stream().map(Attachment::role),
                        rotations.running().stream().map(Rotation::oldRole))
                .toList();
    }
}
