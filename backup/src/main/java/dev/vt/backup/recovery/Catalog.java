package dev.vt.backup.recovery;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.api.node.BackupStore;
import dev.vt.backup.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The restorable backups of a cluster, with their keys. A repository alone cannot tell which of its snapshots were deleted or rejected, nor to
 * which environment of a site one belongs.
 *
 * @param stores by name
 * @param fileLocations by the key id of each recovery file, where the cluster reaches that file's store
 * @param orgNames by id
 */
@JsonNaming(SnakeCaseStrategy.class)
public record Catalog(
        Map<String, BackupStore> stores,
        Map<String, String> fileLocations,
        Map<String, String> orgNames,
        List<Subject> subjects) {
    /** Its name among the {@link RecoveryObjects}. */
    public static final String OBJECT = "catalog";

    /** The type of a subject. */
    public enum Kind {
        VOLUME,
        VM,
        SITE,
        DATABASE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A volume, VM, site environment or database, which may have been deleted.
     *
     * @param key in hexadecimal
     * @param baseImage the image over which the root disk of a VM is only a layer
     * @param backups newest first; not empty
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Subject(
            Kind kind,
            String id,
            @Nullable String orgId,
            String name,
            String key,
            @Nullable String baseImage,
            List<Backup> backups) {
        public Subject {
            backups = backups.stream()
                    .sorted(Comparator.comparing((Backup backup) -> Instant.parse(backup.takenAt()))
                            .thenComparing(Backup::id)
                            .reversed())
                    .toList();
        }

        @Override
        public String toString() {
            return "Subject[" + id + "]";
        }
    }

    /**
     * A backup of a database has a {@code base}, and any other a {@code snapshot}.
     *
     * @param only the part of a site that it contains; null if it is complete
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Backup(
            String id,
            String takenAt,
            String store,
            @Nullable Snapshot snapshot,
            @Nullable Base base,
            @Nullable String only) {
        public static Backup of(String id, Instant takenAt, String store, Snapshot snapshot) {
            return new Backup(id, takenAt.toString(), store, snapshot, null, null);
        }

        public static Backup of(String id, Instant takenAt, String store, Base base) {
            return new Backup(id, takenAt.toString(), store, null, base, null);
        }
    }

    /**
     * A stream in a restic repository.
     *
     * @param diskNames the data disks of a VM, by id
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Snapshot(
            String repository, String tag, @Nullable String sha256, Map<String, String> diskNames) {}

    /** A base backup of PostgreSQL. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Base(int parts, String firstSegment) {}

    public static Catalog fetch(RecoveryFile file, Clock clock) throws IOException {
        try (ObjectStore store = file.openStore(clock)) {
            return new RecoveryObjects(store, file.clusterId()).get(file, OBJECT, Catalog.class);
        }
    }

    /** Returns the name of the subject's org; empty for a VM. */
    public String orgOf(Subject subject) {
        return subject.orgId() == null ? "" : orgNames.getOrDefault(subject.orgId(), subject.orgId());
    }

    /** Prefers the file's own settings, which its holder may have changed to those of a copy of the store. */
    public BackupStore storeOf(Backup backup, RecoveryFile file) throws IOException {
        BackupStore store = stores.get(backup.store());
        if (store == null) {
            throw new IOException(
                    "the backup is in " + backup.store() + ", which is not one of the cluster's backup stores");
        }
        String own = fileLocations.getOrDefault(file.keyId(), file.store().location());
        return (store.location().equals(own) ? file.store() : store).asReadOnly();
    }
}
