package dev.vt.cli.vm;

import dev.vt.cli.backup.PolicyCommand;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt vms}, {@code vt vms templates} and {@code vt vms operations}. */
public final class VmCli implements ResourceProvider {
    public static final ResourceType VM = ResourceType.inCluster(
            "vm",
            "/v1/vms",
            Column.of("ID", "id"),
            Column.of("NAME", "name"),
            new Column("STATUS", doc -> {
                String work = doc.str("operation.kind");
                return doc.str("status") + (work.isEmpty() ? "" : " (" + work + ")");
            }),
            Column.of("REASON", "reason_code"),
            Column.of("NODE", "node_id"),
            Column.of("ADDRESS", "overlay_ipv6"),
            Column.size("MEMORY", "resources.memory_bytes"),
            Column.of("IMAGE", "image.ref"));

    public static final ResourceType TEMPLATE = ResourceType.inCluster(
            "template",
            "/v1/templates",
            Column.of("ID", "id"),
            Column.of("NAME", "name"),
            Column.of("STATUS", "status"),
            Column.of("NODE", "node_id"),
            Column.size("MEMORY", "resources.memory_bytes"),
            Column.size("DISK", "resources.disk_bytes"),
            Column.of("IMAGE", "image.ref"));

    public static final ResourceType OPERATION = ResourceType.inCluster(
                    "operation",
                    "/v1/operations",
                    Column.of("ID", "id"),
                    Column.of("KIND", "kind"),
                    Column.of("VM", "vm_id"),
                    Column.of("STATUS", "status"),
                    Column.of("REASON", "reason_code"),
                    Column.time("BEGAN", "created_at"))
            .unnamed();

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(VM, TEMPLATE, OPERATION);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.VMS)
                .addParent("vms", "Manage standalone VMs, each with a persistent disk", VmCli::addVmsCommands)
                .alias("vm");
        commands.extend("vms", vms -> vms.addParent("templates", "Manage VM templates", VmCli::addTemplatesCommands));
        commands.movedTo("vms templates", "templates", "template");
        commands.extend(
                "vms",
                vms -> vms.addParent(
                        "operations", "Show and cancel operations on VM disks", VmCli::addOperationsCommands));
        commands.movedTo("vms operations", "operations", "operation");
    }

    private static void addVmsCommands(CommandSet vms) {
        vms.add("list", () -> new ListCommand(VM)).summary("List VMs");
        vms.add("describe", () -> new DescribeCommand(VM)).summary("Show the details of a VM");
        vms.add("create", VmCommands.Create::new)
                .example(
                        "Create and start a VM from an image",
                        "vt vms create db --image registry.example.com/db:17 --memory 2Gi --start")
                .example("Import a VM from VMware", "vt vms create shop --import shop.ova --start")
                .example("Create a VM from a template", "vt vms create db-2 --template db-base");
        vms.add("update", VmCommands.Update::new).example("Rename a VM", "vt vms update db --name db-old");
        vms.add("resize", VmCommands.Resize::new)
                .example("Resize a stopped VM", "vt vms resize db --cpu 2 --memory 4Gi");
        vms.add("delete", VmCommands.Delete::new);
        vms.add("start", () -> new VmCommands.ChangeState("start"));
        vms.add("stop", VmCommands.Stop::new);
        vms.add("reboot", () -> new VmCommands.ChangeState("reboot"));
        vms.add("pause", () -> new VmCommands.ChangeState("pause"));
        vms.add("resume", () -> new VmCommands.ChangeState("resume"));
        vms.add("console", VmConsoleCommand::new)
                .example("Open a shell", "vt vms console db")
                .example("Run a command", "vt vms console db -- df -h")
                .example("Open the graphical console", "vt vms console own --graphical");
        vms.add("logs", VmLogsCommand::new);
        vms.addParent("snapshots", "Manage the snapshots of a VM's disk", VmCli::addSnapshotsCommands);
        vms.renamed("snapshot", "snapshots create");
        vms.renamed("delete-snapshot", "snapshots delete");
        vms.renamed("revert", "snapshots revert");
        vms.addParent("backups", "Back up, test and restore VMs", VmCli::addBackupsCommands);
        vms.renamed("backup", "backups create");
        vms.renamed("delete-backup", "backups delete");
        vms.renamed("restore", "backups restore");
        vms.add("clone", VmDiskCommands.Clone::new).example("Start a copy of a VM", "vt vms clone db db-test --start");
        vms.add("export", VmExportCommand::new).example("Save a VM's disk as db.qcow2", "vt vms export db");
        vms.add("migrate", VmDiskCommands.Migrate::new)
                .example("Move a VM to another node", "vt vms migrate db --to node-2");
    }

    private static void addSnapshotsCommands(CommandSet snapshots) {
        snapshots.add("list", VmDiskCommands.Snapshots::new);
        snapshots
                .add("create", VmDiskCommands.Snapshot::new)
                .example("Take a snapshot", "vt vms snapshots create db --note 'before the upgrade'");
        snapshots.add("revert", VmDiskCommands.Revert::new);
        snapshots.add("delete", VmDiskCommands.DeleteSnapshot::new);
        snapshots.fallBackTo("list");
    }

    private static void addTemplatesCommands(CommandSet templates) {
        templates.add("list", () -> new ListCommand(TEMPLATE));
        templates.add("describe", () -> new DescribeCommand(TEMPLATE));
        templates
                .add("create", VmDiskCommands.CreateTemplate::new)
                .example("Create a template from the VM db", "vt vms templates create db-base --from db");
        templates.add("update", VmCommands.UpdateTemplate::new);
        templates
                .add("delete", () -> new DeleteCommand(TEMPLATE))
                .summary("Delete a template; VMs created from it are not affected");
    }

    private static void addOperationsCommands(CommandSet operations) {
        operations.add("list", () -> new ListCommand.ByStatus(OPERATION));
        operations.add("describe", () -> new DescribeCommand(OPERATION));
        operations.add("cancel", VmDiskCommands.Cancel::new);
    }

    private static void addBackupsCommands(CommandSet backups) {
        backups.add("create", VmBackupCommands.Create::new)
                .example("Back up a VM now", "vt vms backups create db --wait");
        backups.add("list", VmBackupCommands.ListBackups::new);
        backups.add("restore", VmBackupCommands.Restore::new)
                .example(
                        "Restore the newest backup on another node",
                        "vt vms backups restore db --node node-2 --start --wait")
                .example("Restore it as a new VM", "vt vms backups restore db --as db-copy");
        VmBackupCommands.SUBJECTS.addCommands(backups, "db", () -> new PolicyCommand(VmBackupCommands.SUBJECTS));
        backups.add("delete", VmBackupCommands.Delete::new);
        backups.fallBackTo("list");
    }
}
