package dev.vt.cli.volume;

import dev.vt.cli.backup.PolicyCommand;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ListWithoutDatabasesCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers the commands for volumes, snapshots, backups, restores and moves. */
public final class VolumeCli implements ResourceProvider {
    public static final ResourceType VOLUME = ResourceType.inOrg(
                    "volume",
                    Column.of("ID", "id"),
                    Column.of("NAME", "name"),
                    Column.size("SIZE", "size_bytes"),
                    Column.of("STATUS", "status"),
                    Column.of("REASON", "reason_code"),
                    Column.of("NODE", "home_node_id"),
                    Column.optional("REGION", "region"),
                    new Column(
                            "ATTACHED",
                            doc -> doc.str("attachment.id").isEmpty()
                                    ? ""
                                    : doc.str("attachment.process_type") + ":" + doc.str("attachment.mount_path")),
                    Column.of("BACKUP", "backup_enabled"))
            .ownedBy("project", "app", "env");

    public static final ResourceType SNAPSHOT = ResourceType.inOrg(
                    "snapshot",
                    Column.of("ID", "id"),
                    Column.of("STATUS", "status"),
                    Column.of("REASON", "reason_code"),
                    Column.of("CONSISTENCY", "consistency"),
                    Column.size("SIZE", "size_bytes"),
                    Column.of("PURPOSE", "purpose"),
                    Column.time("CREATED", "created_at"),
                    Column.time("EXPIRES", "expires_at"))
            .unnamed();

    public static final ResourceType BACKUP = ResourceType.inOrg(
                    "backup",
                    Column.of("ID", "id"),
                    Column.of("STATUS", "status"),
                    Column.of("REASON", "reason_code"),
                    Column.size("SIZE", "size_bytes"),
                    Column.size("STORED", "stored_bytes"),
                    Column.of("STORE", "store_key"),
                    Column.of("CAUSE", "cause"),
                    Column.time("CREATED", "created_at"))
            .unnamed();

    public static final ResourceType RESTORE = ResourceType.inOrg(
                    "restore",
                    Column.of("ID", "id"),
                    Column.of("STATUS", "status"),
                    Column.of("REASON", "reason_code"),
                    Column.of("BACKUP", "backup_id"),
                    Column.of("VOLUME", "new_volume_id"),
                    Column.of("NAME", "new_volume_name"),
                    Column.time("CREATED", "created_at"))
            .unnamed();

    public static final ResourceType MOVE = ResourceType.inOrg(
                    "move",
                    Column.of("ID", "id"),
                    Column.of("STATUS", "status"),
                    Column.of("STEP", "step"),
                    Column.of("REASON", "reason_code"),
                    Column.of("VOLUME", "volume_id"),
                    Column.of("TO", "target_node_id"),
                    Column.time("CREATED", "created_at"))
            .unnamed();

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(VOLUME, SNAPSHOT, BACKUP, RESTORE, MOVE);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.STORAGE)
                .addParent("volumes", "Manage persistent disks for app processes", VolumeCli::addVolumesCommands)
                .alias("volume");
        commands.extend(
                "volumes",
                volumes -> volumes.addParent(
                        "snapshots",
                        "Manage volume snapshots, which stay on the volume's node",
                        VolumeCli::addSnapshotsCommands));
        commands.movedTo("volumes snapshots", "snapshots", "snapshot");
        commands.extend("volumes", volumes -> {
            volumes.addParent("backups", "Back up, test and restore volumes", VolumeCli::addBackupsCommands);
            volumes.addParent("restores", "Show restores and drills of volumes", VolumeCli::addRestoresCommands);
        });
        commands.movedTo("volumes restores", "restores", "restore");
        commands.extend("backups", VolumeCli::addReleasedBackupsCommands);
        commands.extend(
                "volumes",
                volumes -> volumes.addParent(
                        "moves", "Show and cancel moves of volumes between nodes", VolumeCli::addMovesCommands));
        commands.movedTo("volumes moves", "moves", "move");
    }

    private static void addVolumesCommands(CommandSet volumes) {
        volumes.add("list", () -> new ListWithoutDatabasesCommand(VOLUME, "-db-data(-[23])?"));
        volumes.add("describe", () -> new DescribeCommand(VOLUME));
        volumes.add("create", VolumeCommands.Create::new)
                .example(
                        "Create a volume and mount it",
                        "vt volumes create data --size 20Gi --env prod --process db --path /data");
        volumes.add("update", VolumeCommands.Update::new);
        volumes.add("resize", VolumeResizeCommand::new)
                .example("Grow a volume", "vt volumes resize data --size 40Gi --wait");
        volumes.add("delete", VolumeCommands.Delete::new);
        volumes.add("undelete", VolumeCommands.Undelete::new);
        volumes.add("attach", VolumeCommands.Attach::new)
                .example("Mount an existing volume", "vt volumes attach data --env prod --process db --path /data");
        volumes.add("detach", VolumeCommands.Detach::new);
        volumes.add("replace", VolumeCommands.Replace::new);
        volumes.add("move", VolumeMoveCommands.Move::new)
                .example("Move a volume to another node", "vt volumes move data --to node-2");
        volumes.add("download", VolumeDownload.Download::new)
                .example("Copy the files of a volume", "vt volumes download shop-prod-data data.tar");
        volumes.add("adopt", VolumeMoveCommands.Adopt::new);
    }

    private static void addSnapshotsCommands(CommandSet snapshots) {
        snapshots.add("list", () -> new VolumeJobListCommand(SNAPSHOT));
        snapshots.add("describe", () -> new DescribeCommand(SNAPSHOT));
        snapshots
                .add("create", VolumeJobCommands.Snapshot::new)
                .example("Take a snapshot", "vt volumes snapshots create --volume data --note 'before the upgrade'");
        snapshots.add("delete", () -> new DeleteCommand(SNAPSHOT));
    }

    private static void addBackupsCommands(CommandSet backups) {
        backups.add("create", VolumeBackupCommands.Create::new)
                .example("Back up a volume", "vt volumes backups create data --wait");
        backups.add("list", VolumeBackupCommands.ListBackups::new);
        backups.add("describe", () -> new DescribeCommand(BACKUP));
        backups.add("restore", VolumeBackupCommands.Restore::new)
                .example("Restore the newest backup", "vt volumes backups restore data --as data-restored --wait");
        VolumeBackupCommands.SUBJECTS.addCommands(
                backups, "data", () -> new PolicyCommand(VolumeBackupCommands.SUBJECTS));
    }

    private static void addReleasedBackupsCommands(CommandSet backups) {
        backups.add("list", () -> new VolumeJobListCommand(BACKUP)).hidden();
        backups.add("describe", () -> new DescribeCommand(BACKUP)).hidden();
        backups.add("create", VolumeJobCommands.Backup::new).hidden();
        backups.add("verify", VolumeJobCommands.Verify::new).hidden();
    }

    private static void addRestoresCommands(CommandSet restores) {
        restores.add("list", () -> new ListCommand.ByStatus(RESTORE));
        restores.add("describe", () -> new DescribeCommand(RESTORE));
        restores.add("create", VolumeJobCommands.Restore::new).hidden();
    }

    private static void addMovesCommands(CommandSet moves) {
        moves.add("list", () -> new ListCommand(MOVE));
        moves.add("describe", () -> new DescribeCommand(MOVE));
        moves.add("cancel", VolumeMoveCommands.CancelMove::new);
    }
}
