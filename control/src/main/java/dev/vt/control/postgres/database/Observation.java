package dev.vt.control.postgres.database;

import dev.vt.control.framework.json.Schema.OmitEmpty;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the leader last saw of a database. It is a side record, because it changes too often for the log.
 *
 * @param releaseId the last release that was in effect on all members
 * @param server null if the database could not be queried
 * @param detail why that is so, or what its creation waits for
 * @param archived null until WAL has been stored
 * @param earlier the stored WAL of previous primaries, and from before interruptions, oldest first
 * @param backupLostAt when the store was last found to have lost objects
 */
public record Observation(
        Instant at,
        @Nullable String releaseId,
        @Nullable Server server,
        @Nullable String detail,
        @Nullable Archived archived,
        @OmitEmpty List<Archived> earlier,
        @Nullable Instant backupLostAt,
        @Nullable String backupError,
        @Nullable Standby standby) {
    /** An older observation says nothing about the present. */
    public static final Duration MAX_AGE = Duration.ofMinutes(3);

    public static final Observation NONE =
            new Observation(Instant.EPOCH, null, null, null, null, List.of(), null, null, null);

    public Observation {
        earlier = List.copyOf(earlier);
    }

    /** @param problem why there is no standby, or why it makes no progress */
    public record Standby(@Nullable Long lagBytes, @Nullable String problem) {}

    /**
     * The running PostgreSQL server.
     *
     * @param readOnly whether it refuses writes, because its disk was full
     * @param roles the roles of attachments that it has
     * @param closedFor the upgraded copy for which it refuses clients
     * @param asciiSearch whether it has {@code LC_CTYPE=C}, with which text search is correct only for ASCII
     */
    public record Server(
            String version,
            long freeBytes,
            boolean readOnly,
            long pendingWalBytes,
            List<String> roles,
            @Nullable String closedFor,
            @OmitEmpty boolean asciiSearch) {
        public Server {
            roles = List.copyOf(roles);
        }
    }

    /**
     * The end of the stored WAL. Times are by the clock of the instance.
     *
     * @param restorePoint follows the last commit
     * @param lastSegment contains the restore point
     * @param until no transaction was committed after {@code lastCommitAt} and before this time
     * @param continues whether it descends from the previous end, whose base backups it can then use
     * @param unusable the ids of the base backups from which it cannot be reached, because the store lacks objects
     */
    public record Archived(
            String restorePoint,
            String lastSegment,
            long lastCommitId,
            Instant lastCommitAt,
            Instant until,
            @OmitEmpty boolean continues,
            @OmitEmpty List<String> unusable) {
        public Archived {
            unusable = List.copyOf(unusable);
        }

        public Archived(
                String restorePoint, String lastSegment, long lastCommitId, Instant lastCommitAt, Instant until) {
            this(restorePoint, lastSegment, lastCommitId, lastCommitAt, until, false, List.of());
        }

        public Archived withBases(boolean inherited, List<String> except) {
            return new Archived(restorePoint, lastSegment, lastCommitId, lastCommitAt, until, inherited, except);
        }

        public String timeline() {
            return RestoreWindow.timelineOf(lastSegment);
        }

        public Archived extendedTo(Instant time) {
            return new Archived(restorePoint, lastSegment, lastCommitId, lastCommitAt, time, continues, unusable);
        }
    }

    /** Returns the server if it was seen recently. */
    public Optional<Server> current(Instant now) {
        return Optional.ofNullable(server).filter(_ -> now.isBefore(at.plus(MAX_AGE)));
    }

    /** Whether a base backup was requested, or the newest one is not in the restore window. */
    public boolean awaitsBase(Database.@Nullable Backups backups) {
        return backups != null
                && (backups.requestedAt() != null
                        || RestoreWindow.of(backups.bases(), timelines())
                                .filter(window -> window.spans()
                                        .getLast()
                                        .bases()
                                        .contains(backups.bases().getLast()))
                                .isEmpty());
    }

    public List<Archived> timelines() {
        return Stream.concat(earlier.stream(), Stream.ofNullable(archived)).toList();
    }
}
