package dev.vt.control.postgres.lifecycle;

import dev.vt.control.fleet.node.NodeData;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.control.storage.volume.Volume;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Restores the databases of a lost node in place, so that their hosts, passwords and attachments stay valid. Thread-safe. */
public record LostDatabases(Services services) implements NodeData {
    @Override
    public Kind kind() {
        return Kind.DATABASE;
    }

    /** Whether the volume belongs to a database. */
    public boolean owns(Volume volume) {
        return volume.row().envId() instanceof String envId
                && volume.definition().manifestName() != null
                && services.databases()
                        .runningAs(
                                new OrgScope(Objects.requireNonNull(volume.row().orgId())), envId)
                        .isPresent();
    }

    /** Includes standbys, because the second of two lost nodes may have only that. */
    @Override
    public Map<String, String> on(String nodeId) {
        return services.databases().live().stream()
                .filter(database -> !database.isDrill())
                .filter(database -> database.replication().members().stream()
                        .map(new Members(services, database)::node)
                        .flatMap(Optional::stream)
                        .anyMatch(node -> node.id().equals(nodeId)))
                .collect(Collectors.toMap(Database::id, Database::name));
    }

    @Override
    public Condition condition(String id) {
        Database database = services.databases().get(id);
        Members members = new Members(services, database);
        Replication state = database.replication();
        if (database.row().deleted() || database.phase() == Database.Phase.DELETING) {
            return Condition.DELETED;
        }
        if (database.phase() == Database.Phase.CREATING && database.isRestoredInPlace()) {
            return new Condition(
                    State.RESTORING, services.databases().observation(id).detail());
        }
        if (database.phase() == Database.Phase.FAILED
                || state.members().stream().allMatch(members::isLost)) {
            return new Condition(State.LOST, database.failure());
        }
        // The standby has newer data than any backup.
        return members.isLost(state.primary())
                ? new Condition(
                        State.RESTORING,
                        "waiting for its standby to take over; see: vt postgres describe " + database.name())
                : Condition.PRESENT;
    }

    @Override
    public Optional<Instant> restore(Draft draft, String id) {
        Database database = services.databases().get(id);
        Optional<RestoreWindow> window = services.databases().window(database);
        window.ifPresent(found -> start(draft, database, found));
        return window.map(RestoreWindow::until);
    }

    private static void start(Draft draft, Database database, RestoreWindow window) {
        Edit<DatabaseEvent> edit = Databases.edit(draft, database);
        // A base backup after the end of the window has data that the restored server lacks.
        edit.append(new DatabaseEvent.BackupsChanged(new Database.Backups(
                Objects.requireNonNull(database.backups()).store(),
                window.spans().stream()
                        .flatMap(span -> span.bases().stream())
                        .distinct()
                        .toList())));
        if (database.replication().standby() != null) {
            edit.append(new DatabaseEvent.TopologyChanged(
                    database.topology().next(database.replication().withStandby(null), null, draft.now())));
        }
        edit.append(new DatabaseEvent.RestoreStarted(
                new Database.Origin(database.id(), window.until(), false, false, false)));
    }
}
