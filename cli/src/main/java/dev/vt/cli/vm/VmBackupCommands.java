package dev.vt.cli.vm;

import dev.vt.cli.backup.Subjects;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.node.NodeCli;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.rollout.StatusWait;
import dev.vt.cli.rollout.WaitOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that create, list, restore and delete backups of VMs. */
final class VmBackupCommands {
    private static final String PATH = "/v1/vm-backups";

    static final Subjects SUBJECTS = new Subjects(
            "vms",
            "vbk_",
            (session, name) -> VmCommand.path(DescribeCommand.find(session, VmCli.VM, name)),
            (session, id) -> "/v1/vms/" + origin(session, id).vmId());

    private record Origin(String vmId, String vmName) {}

    private record Named(String id, String name) {}

    private VmBackupCommands() {}

    private static Origin origin(Session session, String backupId) {
        return session.api()
                .get(PATH + "/" + backupId, "reading backup " + backupId)
                .as(Origin.class);
    }

    /** Returns the current name of a backup's VM; for a deleted VM, the name that the backup recorded. */
    private static String vmName(Session session, String backupId) {
        Origin origin = origin(session, backupId);
        return session.api().list("/v1/vms", "finding VM " + origin.vmName()).stream()
                .map(vm -> vm.as(Named.class))
                .filter(vm -> vm.id().equals(origin.vmId()))
                .map(Named::name)
                .findFirst()
                .orElse(origin.vmName());
    }

    /** Returns "" for a name that no VM has. */
    private static String vmId(Session session, String vm) {
        return Target.isId(vm)
                ? vm
                : session.api().list(ApiClient.path("/v1/vms", "name", vm), "finding VM " + vm).stream()
                        .map(live -> live.as(Named.class).id())
                        .findFirst()
                        .orElse("");
    }

    /** Returns the backups of a VM, oldest first. A name that no VM has selects the deleted VMs of that name. */
    private static List<Doc> backups(Session session, String vm) {
        if (vm.isEmpty()) {
            throw new CliException(CliError.usage("invalid_argument", "the VM's name is empty", "vt vms list"));
        }
        String id = vmId(session, vm);
        String path = id.isEmpty() ? ApiClient.path(PATH, "vm_name", vm) : ApiClient.path(PATH, "vm_id", id);
        List<Doc> backups = session.api().list(path, "listing backups of VM " + vm);
        if (backups.isEmpty()) {
            // Reports an unknown VM.
            DescribeCommand.find(session, VmCli.VM, vm);
        }
        return backups;
    }

    /** Returns a backup, which must be one of this VM or of an earlier VM of the same name. */
    private static Doc backup(Session session, String vm, String backupId) {
        if (!Target.isId(backupId)) {
            throw new CliException(CliError.usage(
                    "invalid_argument", "'" + backupId + "' is not the ID of a backup", "vt vms backups list " + vm));
        }
        Doc backup = session.api().get(PATH + "/" + backupId, "reading backup " + backupId);
        if (!backup.str("vm_name").equals(vm)
                && backups(session, vm).stream()
                        .noneMatch(each -> each.str("id").equals(backup.str("id")))) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "backup " + backupId + " belongs to VM " + backup.str("vm_name") + ", not to " + vm,
                    "vt vms backups list " + vm));
        }
        return backup;
    }

    @Command(name = "create", description = "Back up all disks of a VM to the backup store")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VmCommand {
        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Doc vm = vm(session);
            String name = vm.str("name");
            Doc response = session.change("POST", path(vm) + "/backups", null, "backing up VM " + name);
            String backup = response.str("receipt.ids.vm_backup");
            Receipt receipt = Receipt.inCluster(
                    session,
                    "started backup " + backup + " of VM " + name,
                    response,
                    new Receipt.Next("list", "vt vms backups list " + name));
            return new StatusWait("backup " + backup, PATH + "/" + backup, "succeeded").finish(session, wait, receipt);
        }
    }

    @Command(name = "list", description = "List the backups of a VM, or of all VMs, including deleted ones")
    static final class ListBackups extends VtCommand {
        @Parameters(arity = "0..1", paramLabel = "VM", description = "VM name or ID")
        private @Nullable String id;

        @Override
        protected int run(Session session) {
            List<Doc> items = id == null ? session.api().list(PATH, "listing backups of VMs") : backups(session, id);
            session.printList("vm_backup", items, () -> {
                Table table =
                        new Table("ID", "VM", "STATUS", "REASON", "TRIGGER", "DATA TIME", "SIZE", "STORED", "PAUSE");
                items.forEach(item -> table.row(
                        item.str("id"),
                        item.str("vm_name"),
                        item.str("status"),
                        item.str("reason_code"),
                        item.str("trigger"),
                        Text.time(item.str("data_time")),
                        size(item, "size_bytes"),
                        size(item, "stored_bytes"),
                        item.get("pause_ms").isNull() ? "" : item.number("pause_ms") + "ms"));
                table.print(session.out(), session.width());
            });
            return 0;
        }

        private static String size(Doc backup, String field) {
            return backup.get(field).isNull() ? "" : Text.roundedSize(backup.number(field));
        }
    }

    @Command(name = "delete", description = "Delete a backup of a VM, or cancel a running one")
    @SuppressWarnings("NullAway.Init")
    static final class Delete extends VmCommand {
        @Parameters(index = "1", paramLabel = "BACKUP", description = "Backup ID")
        private String backupId;

        @Override
        protected int run(Session session) {
            return confirmAndDelete(
                    session, id, "backup", PATH, backup(session, id, backupId).str("id"));
        }
    }

    @Command(name = "restore", description = "Restore a VM from a backup, in place or as a new VM")
    @SuppressWarnings("NullAway.Init")
    static final class Restore extends VtCommand {
        @Parameters(paramLabel = "VM|BACKUP", description = "A VM for its newest backup, or a backup ID")
        private String id;

        @Option(names = "--backup", paramLabel = "ID", description = "Backup ID (default: the latest)", hidden = true)
        private @Nullable String backupId;

        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "Node name or ID (default: the VM's own if it is available, else any)")
        private @Nullable String node;

        @Option(
                names = "--as",
                paramLabel = "NAME",
                description = "Create a new VM with this name instead of replacing the VM's disks")
        private @Nullable String newName;

        @Option(names = "--start", description = "Start the VM afterwards")
        private boolean start;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            if (backupId == null && SUBJECTS.isBackupId(id)) {
                backupId = id;
                id = vmName(session, id);
            }
            Doc backup = backupId == null ? latest(session) : backup(session, id, backupId);
            String from = "backup " + backup.str("id") + " (data from " + Text.time(backup.str("data_time")) + ")";
            Map<String, Object> body = new LinkedHashMap<>(Map.of("start", start));
            if (node != null) {
                body.put("node_id", NodeCli.id(session, node));
            }
            if (newName == null) {
                requireOwn(session, backup);
                Confirm.byTyping(session, id, "replace the disks of VM " + id + " with " + from);
            } else {
                body.put("name", newName);
            }
            String name = newName == null ? id : newName;
            Doc response =
                    session.change("POST", PATH + "/" + backup.str("id") + "/restore", body, "restoring VM " + name);
            return VmDiskCommands.printStarted(
                    session,
                    wait,
                    "restoring VM " + name + " from " + from,
                    response,
                    new Receipt.Next("describe", "vt vms describe " + name));
        }

        /** The server replaces the disks of the backup's own VM, which may have another name today. */
        private void requireOwn(Session session, Doc backup) {
            String named = vmId(session, id);
            if (!backup.as(Origin.class).vmId().equals(named)) {
                throw new CliException(CliError.usage(
                        "invalid_argument",
                        "backup " + backup.str("id") + " belongs to an earlier VM named " + id
                                + ", which was deleted or renamed",
                        "restore it as a new VM: vt vms backups restore " + backup.str("id") + " --as "
                                + (named.isEmpty() ? id : id + "-restored")));
            }
        }

        private Doc latest(Session session) {
            return backups(session, id).stream()
                    .filter(backup -> backup.str("status").equals("succeeded"))
                    .reduce((older, newer) -> newer)
                    .orElseThrow(() -> new CliException(CliError.usage(
                            "invalid_argument",
                            "VM " + id + " has no successful backup",
                            "vt vms backups list " + id)));
        }
    }
}
