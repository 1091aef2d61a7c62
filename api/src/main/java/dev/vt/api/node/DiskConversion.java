package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import org.jspecify.annotations.Nullable;

/**
 * A request to convert a disk to qcow2, sent as the only argument of an exec session for {@link #TARGET}. The session's
 * output is one {@link Report} per line. The first accepts the request; the last has the result, which the qcow2 file
 * follows, or the failure.
 *
 * @param deviceId the VM or data disk to export; absent for an import, whose file is the session's input
 * @param snapshotId the snapshot of that device; absent for its current content
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record DiskConversion(
        @Nullable String deviceId, @Nullable String snapshotId, boolean compress) {
    /** Takes the place of an instance id. An agent of an earlier release ends the session without output. */
    public static final String TARGET = "disk-conversion";

    /** @param percent the progress of the conversion */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Report(
            int percent, @Nullable Result result, @Nullable Failure failure) {}

    /**
     * @param fileBytes the length of the qcow2 file
     * @param diskBytes the size of the disk in it
     * @param sha256 the checksum of an exported file
     * @param firmware the firmware that most likely boots an imported disk
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Result(
            long fileBytes,
            long diskBytes,
            @Nullable String sha256,
            @Nullable String firmware) {}

    /** @param refused whether the disk is at fault, not the node */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Failure(boolean refused, String message, String fix) {}
}
