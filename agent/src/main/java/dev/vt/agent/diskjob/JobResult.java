package dev.vt.agent.diskjob;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import org.jspecify.annotations.Nullable;

/**
 * The result of a job.
 *
 * @param reason the reason code of the failure; empty on success
 * @param consistency the consistency of a snapshot: {@code application} or {@code crash}
 * @param sizeBytes the number of bytes read or written
 * @param storedBytes the number of bytes that a backup added to its store
 * @param plaintextSha256 the hex SHA-256 of the data backed up or restored
 * @param pauseMs how long the job paused its VM; null if it did not
 */
@JsonNaming(SnakeCaseStrategy.class)
public record JobResult(
        String reason,
        String detail,
        String consistency,
        long sizeBytes,
        long storedBytes,
        String plaintextSha256,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long pauseMs) {
    public static final JobResult NONE = new JobResult("", "", "", 0, 0, "");

    public JobResult(
            String reason,
            String detail,
            String consistency,
            long sizeBytes,
            long storedBytes,
            String plaintextSha256) {
        this(reason, detail, consistency, sizeBytes, storedBytes, plaintextSha256, null);
    }

    public static JobResult failed(String reason, String detail) {
        return new JobResult(reason, detail, "", 0, 0, "");
    }

    public static JobResult snapshot(String consistency, long sizeBytes) {
        return new JobResult("", "", consistency, sizeBytes, 0, "");
    }

    /** @param detail a message for the user */
    public static JobResult moved(String detail, long sizeBytes) {
        return new JobResult("", detail, "", sizeBytes, 0, "");
    }

    public JobResult withPauseMs(@Nullable Long millis) {
        return new JobResult(reason, detail, consistency, sizeBytes, storedBytes, plaintextSha256, millis);
    }

    @JsonIgnore
    public boolean isSuccess() {
        return reason.isEmpty();
    }
}
