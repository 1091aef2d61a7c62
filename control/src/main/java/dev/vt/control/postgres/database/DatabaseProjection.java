package dev.vt.control.postgres.database;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import java.util.List;

/** Maintains the core view {@code databases}. */
public final class DatabaseProjection extends ResourceProjection<DatabaseEvent> {
    public DatabaseProjection() {
        super(Database.TYPE, DatabaseEvent.CODEC, 3);
    }

    @Override
    protected void project(DatabaseEvent event, Row row) {
        switch (event) {
            case DatabaseEvent.Created created ->
                phase(row, Database.Phase.CREATING)
                        .set("name", created.name())
                        .set("own_app_id", created.appId())
                        .set("own_env_id", created.envId())
                        .set("spec", JsonColumns.text(created.spec()))
                        .set("origin", JsonColumns.text(created.origin()))
                        .set("clients", JsonColumns.text(new Database.Clients(List.of(), created.guarded())))
                        .set("topology", JsonColumns.text(Topology.INITIAL))
                        .insert();
            case DatabaseEvent.Initialized() ->
                phase(row, Database.Phase.RUNNING).update();
            case DatabaseEvent.RestoreStarted(var origin) ->
                phase(row, Database.Phase.CREATING)
                        .set("origin", JsonColumns.text(origin))
                        .set("failure", null)
                        .update();
            case DatabaseEvent.Failed(var detail) ->
                phase(row, Database.Phase.FAILED).set("failure", detail).update();
            case DatabaseEvent.Updated(var spec) ->
                row.set("spec", JsonColumns.text(spec)).update();
            case DatabaseEvent.TopologyChanged(var topology) ->
                row.set("topology", JsonColumns.text(topology)).update();
            case DatabaseEvent.AttachmentsChanged(var clients) ->
                row.set("clients", JsonColumns.text(clients)).update();
            case DatabaseEvent.RotationsChanged(var rotations) ->
                row.set("rotations", JsonColumns.text(rotations)).update();
            case DatabaseEvent.SettingsChanged(var settings) ->
                row.set("settings", JsonColumns.text(settings)).update();
            case DatabaseEvent.BackupsChanged(var backups) ->
                row.set("backups", JsonColumns.text(backups)).update();
            case DatabaseEvent.ImportChanged(var run) ->
                row.set("last_import", JsonColumns.text(run)).update();
            case DatabaseEvent.DrillChanged(var run) ->
                row.set("last_drill", JsonColumns.text(run)).update();
            case DatabaseEvent.DeletionRequested() ->
                phase(row, Database.Phase.DELETING).update();
            case DatabaseEvent.Deleted() -> row.delete();
        }
    }

    private static Row phase(Row row, Database.Phase phase) {
        return row.set("phase", JsonColumns.text(phase));
    }
}
