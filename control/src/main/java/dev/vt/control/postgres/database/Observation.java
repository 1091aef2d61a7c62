package dev.vt.control.postgres.database;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the leader last saw of a database. It is a side record, because it changes too often for the log.
 *
 * @param releaseId the release that last answered
 * @param server null if the database could not be queried
 * @param detail why that is so, or what its creation waits for
 * @param archived null until WAL has been stored
 */
public record Observation(
        Instant at,
        @Nullable String releaseId,
        @Nullable Server server,
        @Nullable String detail,
        @Nullable Archived archived,
        @Nullable String backupError) {
    /** An older observation says nothing about the present. */
    public static final Duration MAX_AGE = Duration.ofMinutes(3);

    public static final Observation NONE = new Observation(Instant.EPOCH, null, null, null, null, null);

    /**
     * The running PostgreSQL server.
     *
     * @param readOnly whether it refuses writes, because its disk was full
     * @param roles the roles of attachments that it has
     */
    public record Server(String version, long freeBytes, boolean readOnly, long pendingWalBytes, List<String> roles) {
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
     */
    public record Archived(
            String restorePoint, String lastSegment, long lastCommitId, Instant lastCommitAt, Instant until) {
        public Archived extendedTo(Instant time) {
            return new Archived(restorePoint, lastSegment, lastCommitId, lastCommitAt, time);
        }
    }

    /** Returns the server if it was seen recently. */
    public Optional<Server> current(Instant now) {
        return Optional.ofNullable(server).filter(_ -> now.isBefore(at.plus(MAX_AGE)));
    }
}
