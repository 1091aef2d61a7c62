package dev.vt.simulation.team.action;

import static dev.vt.simulation.team.action.Action.Who.ADMIN;
import static dev.vt.simulation.team.action.Action.Who.ANYONE;
import static dev.vt.simulation.team.action.Action.Who.OPERATOR;

import dev.vt.simulation.team.api.Kind;
import java.util.List;
import java.util.Map;

/** Volumes, managed databases, and their backups. */
final class DataActions {
    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final String HOLDER = "attachment/env_id";

    private DataActions() {}

    static List<Action> all() {
        return List.of(
                ANYONE.does(
                                4,
                                "volumes.create",
                                turn -> Map.of("name", turn.name(), "size_bytes", GIB, "backup_enabled", false))
                        .upTo(3, Kind.VOLUME),
                ANYONE.does(6, "volumes.update", AppActions::named),
                ANYONE.does(
                                2,
                                "volumes.resize",
                                turn -> Map.of(
                                        "size_bytes", turn.pick(Kind.VOLUME).number("size_bytes") + 4 * MIB))
                        .on(Kind.VOLUME, volume -> volume.is("managed_by", "api")),
                ANYONE.does(4, "volumes.delete"),
                ANYONE.does(2, "volumes.undelete").after(turn -> pickDeletedToo(turn, Kind.VOLUME)),
                ANYONE.does(
                                5,
                                "attachments.create",
                                turn -> Map.of(
                                        "volume_id",
                                        turn.id(Kind.VOLUME),
                                        "process_type",
                                        "worker",
                                        "mount_path",
                                        "/files"))
                        .restarts(Kind.ENV),
                ANYONE.does(4, "attachments.delete").restarts(Kind.ATTACHMENT, "env_id"),
                ANYONE.does(4, "attachments.replace", turn -> Map.of("volume_id", turn.id(Kind.VOLUME)))
                        .restarts(Kind.ATTACHMENT, "env_id"),
                ANYONE.does(3, "snapshots.create", turn -> Map.of("kept", turn.chance(30))),
                ANYONE.does(3, "snapshots.delete"),
                ANYONE.does(2, "volume_backup_policies.update", turn -> Map.of("keep_last", turn.random.nextInt(1, 4))),
                transfer(ANYONE.does(2, "backups.create")),
                fromBackup(ANYONE.does(1, "backups.verify")),
                fromBackup(ANYONE.does(1, "volume_backup_drills.create")),
                fromBackup(ANYONE.does(
                        1,
                        "restores.create",
                        turn -> Map.of("backup_id", turn.id(Kind.BACKUP), "new_volume_name", turn.name()))),
                transfer(OPERATOR.does(1, "volumes.move", DataActions::target).restarts(Kind.VOLUME, HOLDER)),
                transfer(OPERATOR.does(3, "moves.cancel").after(turn -> {
                    turn.create(Kind.VOLUME_MOVE, "volumes.move", target(turn));
                    turn.disturb(turn.pick(Kind.VOLUME).text(HOLDER));
                })),
                ANYONE.does(
                                8,
                                "databases.create",
                                turn -> Map.of(
                                        "project_id",
                                        turn.id(Kind.PROJECT),
                                        "name",
                                        turn.name(),
                                        "image",
                                        turn.team.images.push("postgres", 17),
                                        "memory_bytes",
                                        256 * MIB,
                                        "disk_bytes",
                                        GIB))
                        .upTo(1, Kind.DATABASE),
                ANYONE.does(8, "databases.delete").rarely(),
                ANYONE.does(5, "databases.attach", turn -> Map.of("replace", turn.chance(50)))
                        .disturbing(AppActions::allButStore),
                ANYONE.does(8, "databases.detach").disturbing(AppActions::allButStore),
                ANYONE.does(4, "databases.rotate").disturbing(AppActions::allButStore),
                ANYONE.does(2, "databases.configure", turn -> Map.of("allow_create_database", turn.chance(50))),
                ADMIN.does(2, "databases.password"),
                ANYONE.does(1, "databases.drill"),
                ANYONE.does(1, "databases.backup"),
                ANYONE.does(1, "databases.import", _ -> Map.of("url", "postgres://app:secret@old.example.com/app")),
                ANYONE.does(2, "databases.resize", turn -> Map.of("memory_bytes", turn.random.nextInt(256, 260) * MIB))
                        .restarts(Kind.DATABASE, "env_id"),
                ANYONE.does(3, "databases.restore", AppActions::named)
                        .after(turn -> pickDeletedToo(turn, Kind.DATABASE))
                        .upTo(2, Kind.DATABASE),
                ANYONE.does(
                                1,
                                "databases.restore",
                                turn -> Map.of("name", turn.name(), "current", true, "scrub_sql", "TRUNCATE users"))
                        .upTo(2, Kind.DATABASE),
                ANYONE.does(2, "databases.add_standby"),
                ANYONE.does(2, "databases.remove_standby").restarts(Kind.DATABASE, "env_id"),
                ANYONE.does(3, "databases.switchover"),
                ANYONE.does(
                                1,
                                "databases.upgrade",
                                turn -> Map.of("image", turn.team.images.push("postgres-patched", 17)))
                        .restarts(Kind.DATABASE, "env_id"),
                // It moves the attachments that exist when it ends.
                ANYONE.does(
                                1,
                                "databases.upgrade",
                                turn -> Map.of("image", turn.team.images.push("postgres", 18), "name", turn.name()))
                        .upTo(2, Kind.DATABASE)
                        .disturbing((turn, _) -> turn.pick(Kind.DATABASE)
                                .items("attachments")
                                .forEach(attachment -> turn.disturb(attachment.text("env_id")))),
                ADMIN.does(1, "projects.delete_cascade")
                        .after(DataActions::deleteDatabaseOfProject)
                        .rarely());
    }

    /** Each transfer of a volume hashes a gigabyte, which takes as long as a hundred other operations. */
    private static Action transfer(Action action) {
        return action.after(turn -> turn.skipUnless(turn.chance(8)));
    }

    private static Action fromBackup(Action action) {
        return action.on(Kind.VOLUME, volume -> volume.has("recovery/last_backup_id"))
                .rarely();
    }

    private static Map<String, ?> target(Turn turn) {
        return Map.of("target_node_id", turn.id(Kind.NODE));
    }

    private static void pickDeletedToo(Turn turn, Kind kind) {
        turn.use(kind, turn.oneOf(turn.team.api.list(kind.list, "&include_deleted=true")));
    }

    private static void deleteDatabaseOfProject(Turn turn) {
        String projectId = turn.pick(Kind.DATABASE).text("project_id");
        turn.pick(Kind.PROJECT, project -> project.id().equals(projectId));
        turn.send("databases.delete", Map.of());
    }
}
