package dev.vt.control.postgres.database;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of a database. */
public sealed interface DatabaseEvent {
    EventCodec<DatabaseEvent> CODEC = EventCodec.of(DatabaseEvent.class, "database");

    @EventType("database.created")
    record Created(
            @Name String name,
            @Schema.Id("app") String appId,
            @Schema.Id("env") String envId,
            Database.Spec spec,
            Database.@Nullable Origin origin,
            boolean guarded)
            implements DatabaseEvent {}

    /** Its data directory is complete. */
    @EventType("database.initialized")
    record Initialized() implements DatabaseEvent {}

    /** Its data was lost, and is created again from its own backups. */
    @EventType("database.restore_started")
    record RestoreStarted(Database.Origin origin) implements DatabaseEvent {}

    @EventType("database.failed")
    record Failed(String detail) implements DatabaseEvent {}

    @EventType("database.updated")
    record Updated(Database.Spec spec) implements DatabaseEvent {}

    @EventType("database.topology_changed")
    record TopologyChanged(Topology topology) implements DatabaseEvent {}

    @EventType("database.attachments_changed")
    record AttachmentsChanged(Database.Clients clients) implements DatabaseEvent {}

    @EventType("database.rotations_changed")
    record RotationsChanged(Database.Rotations rotations) implements DatabaseEvent {}

    @EventType("database.settings_changed")
    record SettingsChanged(DatabaseSettings settings) implements DatabaseEvent {}

    @EventType("database.backups_changed")
    record BackupsChanged(Database.Backups backups) implements DatabaseEvent {}

    @EventType("database.import_changed")
    record ImportChanged(Database.Run run) implements DatabaseEvent {}

    @EventType("database.drill_changed")
    record DrillChanged(Database.Run run) implements DatabaseEvent {}

    @EventType("database.deletion_requested")
    record DeletionRequested() implements DatabaseEvent {}

    @EventType("database.deleted")
    record Deleted() implements DatabaseEvent {}
}
