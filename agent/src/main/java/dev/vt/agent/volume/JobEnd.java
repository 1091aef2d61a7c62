package dev.vt.agent.volume;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;

/**
 * The result of a job.
 *
 * @param reason the reason code of the failure; empty on success
 * @param consistency the consistency of a snapshot: {@code application} or {@code crash}
 * @param sizeBytes the number of bytes read or written
 * @param storedBytes the number of bytes that a backup added to its store
 * @param plaintextSha256 the hex SHA-256 of the data backed up or restored
 */
@JsonNaming(SnakeCaseStrategy.class)
public record JobEnd(
        String reason, String detail, String consistency, long sizeBytes, long storedBytes, String plaintextSha256) {
    static final JobEnd NONE = new JobEnd("", "", "", 0, 0, "");

    public static JobEnd failed(String reason, String detail) {
        return new JobEnd(reason, detail, "", 0, 0, "");
    }

    public static JobEnd snapshot(String consistency, long sizeBytes) {
        return new JobEnd("", "", consistency, sizeBytes, 0, "");
    }

    /** @param detail a message for the user */
    public static JobEnd moved(String detail, long sizeBytes) {
        return new JobEnd("", detail, "", sizeBytes, 0, "");
    }

    @JsonIgnore
    public boolean isSuccess() {
        return reason.isEmpty();
    }
}
