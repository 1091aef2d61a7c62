package dev.vt.agent.volume;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.api.node.PlannedVolume;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The persisted state of one volume, {@code objects/volume/<id>.json}.
 *
 * @param planned the newest desired state
 * @param reason the reason code in status {@code error}, or that of a conversion or a deferred growth; otherwise empty
 * @param holder the instance that it is attached to, if any
 * @param acknowledged whether a server has stored this status
 * @param hostOrigin null if a VM could have written the device
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
record VolumeRecord(
        PlannedVolume planned,
        Status status,
        String reason,
        String detail,
        @Nullable String holder,
        long sizeBytes,
        boolean acknowledged,
        @Nullable HostOrigin hostOrigin) {

    /** The lifecycle status of a volume. The name in lower case is reported to servers. */
    enum Status {
        @JsonProperty("creating")
        CREATING,
        @JsonProperty("available")
        AVAILABLE,
        @JsonProperty("attaching")
        ATTACHING,
        @JsonProperty("in_use")
        IN_USE,
        @JsonProperty("detaching")
        DETACHING,
        @JsonProperty("deleting")
        DELETING,
        @JsonProperty("deleted")
        DELETED,
        @JsonProperty("error")
        ERROR;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static VolumeRecord fresh(PlannedVolume planned) {
        return new VolumeRecord(planned, Status.CREATING, "", "", null, 0, true, null);
    }

    /**
     * Returns whether the device has ever existed. If so, it is never recreated empty, even if a stale plan still
     * requests creation.
     */
    boolean hasExisted() {
        return sizeBytes > 0;
    }

    String id() {
        return planned.volumeId();
    }

    VolumeRecord withPlanned(PlannedVolume next) {
        return new VolumeRecord(next, status, reason, detail, holder, sizeBytes, acknowledged, hostOrigin);
    }

    VolumeRecord withStatus(Status next, long bytes) {
        return new VolumeRecord(planned, next, "", "", holder, bytes, false, hostOrigin);
    }

    VolumeRecord withError(String code, String why) {
        return new VolumeRecord(planned, Status.ERROR, code, why, holder, sizeBytes, false, hostOrigin);
    }

    VolumeRecord withHolder(@Nullable String instanceId) {
        return new VolumeRecord(planned, status, reason, detail, instanceId, sizeBytes, acknowledged, hostOrigin);
    }

    VolumeRecord withAcknowledged() {
        return new VolumeRecord(planned, status, reason, detail, holder, sizeBytes, true, hostOrigin);
    }

    /** Explains the current status without changing it. */
    VolumeRecord withReason(String code, String why) {
        return new VolumeRecord(planned, status, code, why, holder, sizeBytes, false, hostOrigin);
    }

    VolumeRecord withHostOrigin(@Nullable HostOrigin origin) {
        return new VolumeRecord(planned, status, reason, detail, holder, sizeBytes, acknowledged, origin);
    }

    /**
     * Returns whether the host may mount the device that now has this identity. A device that a container holds is
     * expected to have changed.
     */
    boolean isMountableByHost(HostOrigin current) {
        return hostOrigin != null && (holder == null ? hostOrigin.equals(current) : hostOrigin.isSameFile(current));
    }

    boolean isHeldBy(String instanceId) {
        return instanceId.equals(holder);
    }
}
