package dev.vt.control.postgres.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseFindings;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.database.RestoreWindow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A database in the API. */
@Ref("Database")
record DatabaseResponse(
        @JsonUnwrapped AggregateRow row,
        String name,
        Status status,

        @Doc("Why it is not ready, or what it is doing.") @Nullable
        String detail,

        @Doc("The name under which attached environments reach it.")
        String host,

        String image,

        @Doc("The version of PostgreSQL. Absent unless it is running.") @Nullable
        String version,

        long memoryBytes,
        long diskBytes,

        @Doc("The free space on its disk. Absent unless it is running.") @Nullable
        Long freeBytes,

        @Doc("The app that runs it, which has its logs and metrics.")
        String serverApp,

        @Doc("The instance for exec sessions and port forwards. Absent unless one is ready.")
        @Schema.Id("inst")
        @Nullable
        String instanceId,

        @Doc("The node of the primary.") @Nullable String node,
        @Doc("The region of the primary.") @OmitEmpty String region,
        @Nullable StandbyResponse standby,

        @Doc("The PostgreSQL parameters that differ from vt's defaults.") @OmitEmpty
        Map<String, String> settings,

        @Doc("Whether apps may create further databases.") @OmitEmpty
        boolean allowCreateDatabase,

        @Doc("The parameters that ALTER SYSTEM has changed and that need a restart.") @OmitEmpty
        List<String> pendingRestart,

        @Doc("Why the last change of a parameter was reverted.") @Nullable
        String settingsError,

        @Doc("Why the last upgrade was reverted.") @Nullable String upgradeError,

        @Doc("The collations whose version has changed, so that indexes must be rebuilt.") @OmitEmpty
        List<String> staleCollations,

        List<Attachment> attachments,
        Backup backup,
        Database.@Nullable Origin restoredFrom,
        Database.@Nullable Run lastImport,
        Database.@Nullable Run lastDrill) {
    enum Status {
        CREATING,
        READY,
        UPDATING,
        READ_ONLY,
        UNAVAILABLE,
        FAILED,
        DELETING,
        DELETED
    }

    @Ref("DatabaseAttachment")
    record Attachment(
            @Schema.Id("env") String envId,
            @Doc("The secret that holds the URL.") String variable,
            @Doc("Whether its role is known to exist.") boolean ready,

            @Doc("Whether its previous password is still valid.") @OmitEmpty
            boolean rotating) {}

    @Ref("DatabaseBackup")
    record Backup(
            @Doc("Absent until the cluster has a backup store.") @Nullable
            String store,

            @Doc("The earliest time to which it can be restored.") @Nullable
            Instant restorableSince,

            @Doc("The latest such time. Later commits are lost if its node is.") @Nullable
            Instant restorableUntil,

            @Doc("The periods in between that cannot be restored, because WAL is missing.") @OmitEmpty
            List<RestoreWindow.Gap> gaps,

            @Doc("The finished WAL that is not in the store yet.") @Nullable
            Long pendingWalBytes,

            @Doc("Whether a base backup was requested or taken, but cannot be restored yet.") @OmitEmpty
            boolean basePending,

            @Doc("When the store was found to have lost objects. The restore window excludes them.") @Nullable
            Instant lostAt,

            @Nullable String error) {}

    /** The nodes that have the members. */
    record Nodes(@Nullable Node primary, @Nullable Node standby) {}

    /** Pure. */
    static DatabaseResponse of(
            Database database,
            Observation seen,
            DatabaseFindings findings,
            String host,
            Nodes nodes,
            @Nullable String instanceId,
            Instant now) {
        Optional<Observation.Server> server = seen.current(now)
                .filter(_ -> instanceId != null
                        && !database.replication().stage().changesPrimary()
                        && database.phase() == Database.Phase.RUNNING);
        Optional<RestoreWindow> window = RestoreWindow.of(database.baseBackups(), seen.timelines());
        Status status = status(database, seen, server);
        List<String> roles = seen.server() == null ? List.of() : seen.server().roles();
        return new DatabaseResponse(
                database.row(),
                database.name(),
                status,
                switch (status) {
                    case FAILED -> database.failure();
                    case READ_ONLY -> "its disk was full";
                    case UNAVAILABLE -> whyUnavailable(database, seen);
                    case UPDATING ->
                        seen.detail() == null && seen.standby() != null
                                ? seen.standby().problem()
                                : seen.detail();
                    case CREATING, READY, DELETING -> seen.detail();
                    case DELETED -> null;
                },
                host,
                database.spec().image(),
                server.map(Observation.Server::version).orElse(null),
                database.spec().memoryBytes(),
                database.spec().diskBytes(),
                server.map(Observation.Server::freeBytes).orElse(null),
                Database.APP_PREFIX + database.name(),
                instanceId,
                nodes.primary() == null ? null : nodes.primary().name(),
                nodes.primary() == null ? "" : nodes.primary().region(),
                StandbyResponse.of(database, seen, nodes.standby(), now),
                database.settings().parameters(),
                database.settings().allowCreateDatabase(),
                findings.pendingRestart(),
                findings.rejectedSetting() == null
                        ? null
                        : findings.rejectedSetting().detail(),
                findings.rejectedImage() == null
                        ? null
                        : findings.rejectedImage().detail(),
                findings.staleCollations(),
                database.clients().attachments().stream()
                        .map(each -> new Attachment(
                                each.envId(),
                                each.variable(),
                                roles.contains(each.role()),
                                database.rotations().includes(each.envId())))
                        .toList(),
                new Backup(
                        database.backups() == null ? null : database.backups().store(),
                        window.map(RestoreWindow::from).orElse(null),
                        window.map(RestoreWindow::until).orElse(null),
                        window.map(RestoreWindow::gaps).orElse(List.of()),
                        server.map(Observation.Server::pendingWalBytes).orElse(null),
                        seen.awaitsBase(database.backups()),
                        seen.backupLostAt(),
                        seen.backupError()),
                database.origin(),
                database.lastImport(),
                database.lastDrill());
    }

    private static String whyUnavailable(Database database, Observation seen) {
        if (database.replication().stage().changesPrimary()) {
            return "the standby is taking over";
        }
        if (seen.server() != null && seen.server().closedFor() != null) {
            return "it refuses connections while an upgrade copies it";
        }
        return requireNonNullElse(seen.detail(), "it has not answered recently");
    }

    private static Status status(Database database, Observation seen, Optional<Observation.Server> server) {
        return switch (database.phase()) {
            case CREATING -> Status.CREATING;
            case FAILED -> Status.FAILED;
            case DELETING -> database.row().deleted() ? Status.DELETED : Status.DELETING;
            case RUNNING -> {
                if (seen.releaseId() == null) {
                    yield Status.CREATING;
                }
                if (!seen.releaseId().equals(database.spec().releaseId())) {
                    yield Status.UPDATING;
                }
                yield server.filter(running -> running.closedFor() == null)
                        .map(running -> running.readOnly()
                                ? Status.READ_ONLY
                                : database.settings().pending() ? Status.UPDATING : Status.READY)
                        .orElse(Status.UNAVAILABLE);
            }
        };
    }
}
