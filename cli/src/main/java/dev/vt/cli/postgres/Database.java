package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A database as the server reports it. */
record Database(
        String id,
        String projectId,
        String name,
        String status,
        String detail,
        String host,
        String image,
        String version,
        long memoryBytes,
        long diskBytes,
        @Nullable Long freeBytes,
        String serverApp,
        String instanceId,
        String node,
        String region,
        @Nullable Standby standby,
        Map<String, String> settings,
        boolean allowCreateDatabase,
        List<String> pendingRestart,
        String settingsError,
        String upgradeError,
        List<String> staleCollations,
        List<Attachment> attachments,
        Backup backup,
        @Nullable Origin restoredFrom,
        @Nullable Run lastImport,
        @Nullable Run lastDrill) {
    record Attachment(String envId, String variable, boolean ready, boolean rotating) {}

    record Backup(
            String store,
            @Nullable Instant restorableSince,
            String restorableUntil,
            List<Gap> gaps,
            long pendingWalBytes,
            boolean basePending,
            String error) {
        /** Returns the restore window, or an empty string. It is in whole seconds if any lie within it. */
        String window() {
            if (restorableSince == null) {
                return "";
            }
            Instant firstSecond = restorableSince.plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
            return firstSecond.isAfter(Instant.parse(restorableUntil))
                    ? restorableSince + " to " + restorableUntil
                    : Text.time(firstSecond.toString()) + " to " + Text.time(restorableUntil);
        }
    }

    record Gap(String since, String until) {}

    record Standby(
            String status,
            String detail,
            String node,
            String region,
            @Nullable Long lagBytes,
            String inSyncUntil) {}

    record Origin(String databaseId, String time) {}

    record Run(String status, String detail, String updatedAt) {}

    static Database find(Session session, String nameOrId) {
        return DescribeCommand.find(session, PostgresCli.DATABASE, nameOrId).as(Database.class);
    }

    /** For a command whose target flags name a destination. */
    static Database findSource(Session session, String nameOrId) {
        return DescribeCommand.findSource(session, PostgresCli.DATABASE, nameOrId)
                .as(Database.class);
    }

    static Database of(Doc response) {
        return response.at("resource").as(Database.class);
    }

    String path(Session session) {
        return session.target().orgPath() + "/databases/" + id;
    }

    /** A deleted database cannot be selected by its name. */
    String idIfDeleted() {
        return status.equals("deleted") ? id : "";
    }

    String free() {
        return freeBytes == null ? "" : Text.roundedSize(freeBytes);
    }

    Receipt.Next describe() {
        return new Receipt.Next("describe", "vt postgres describe " + name);
    }
}
