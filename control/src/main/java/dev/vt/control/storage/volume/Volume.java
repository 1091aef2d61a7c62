package dev.vt.control.storage.volume;

import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A volume, as stored in the view.
 *
 * @param generation the version of the desired state; node reports do not change it
 * @param made whether its node has ever reported it available
 * @param reasonCode the reason for its status, if any
 * @param attachment null if it is not attached
 */
public record Volume(
        AggregateRow row,
        VolumeDefinition definition,
        int generation,
        boolean made,
        VolumeStatus status,
        @Nullable String reasonCode,
        @Nullable String detail,
        Instant statusSince,
        @Nullable Attachment attachment) {
    /** The reason code of a volume that was resized while in use, until its node reports the outcome. */
    public static final String GROWTH_PENDING = "volume_growth_pending";

    /** The reason with which a node reports that a volume grows only at the next start. */
    public static final String RESTART_REQUIRED = "volume_restart_required";

    static Volume of(ResultSet row, @Nullable Attachment attachment) throws SQLException {
        return new Volume(
                AggregateRow.of(row),
                new VolumeDefinition(
                        row.getString("name"),
                        row.getLong("size_bytes"),
                        row.getString("filesystem"),
                        row.getString("fs_uuid"),
                        row.getString("pool"),
                        row.getBoolean("backup_enabled"),
                        row.getString("home_node_id"),
                        row.getString("restore_id"),
                        row.getString("managed_by"),
                        row.getString("manifest_name")),
                row.getInt("generation"),
                row.getBoolean("made"),
                VolumeStatus.of(row.getString("status")).orElseThrow(),
                row.getString("reason_code"),
                row.getString("detail"),
                AggregateRow.instant(row, "status_since"),
                attachment);
    }

    /** Returns a volume that the current batch creates, and that is not in the view yet. */
    static Volume fresh(String id, Owner owner, VolumeDefinition definition, Instant now) {
        return new Volume(
                new AggregateRow(
                        id, owner.orgId(), owner.projectId(), owner.appId(), owner.envId(), 0, now, now, null, 0),
                definition,
                0,
                false,
                VolumeStatus.CREATING,
                null,
                null,
                now,
                null);
    }

    public String id() {
        return row.id();
    }

    public String name() {
        return definition.name();
    }

    public Subject subject() {
        return new Subject(Subject.Kind.VOLUME, id(), name(), owner());
    }

    public AggregateKey key() {
        return key(row.id());
    }

    public static AggregateKey key(String id) {
        return new AggregateKey("volume", id);
    }

    /** Returns the owner of the volume's events, snapshots and backups. */
    public Owner owner() {
        return new Owner(row.orgId(), row.projectId(), row.appId(), row.envId());
    }

    /** Whether its data was lost with its node, and is not being restored. */
    public boolean isLost() {
        return VolumeDecider.hasNoData(state());
    }

    VolumeState state() {
        return switch (status) {
            case DELETED -> new VolumeState.Gone();
            case DELETING -> new VolumeState.Deleting(definition);
            case CREATING, AVAILABLE, ATTACHING, IN_USE, DETACHING, ERROR ->
                row.deleted()
                        ? new VolumeState.Held(definition, status, reasonCode)
                        : new VolumeState.Live(definition, status, reasonCode);
        };
    }
}
