package dev.vt.cli.vm;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.node.NodeCli;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.rollout.StatusWait;
import dev.vt.cli.rollout.WaitOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Commands that operate on VM disks: snapshot, revert, clone, migrate, create a template, and cancel such an operation.
 */
final class VmDiskCommands {
    private VmDiskCommands() {}

    /** Prints the receipt of an asynchronous operation. Suggests {@code vt wait} if an operation was started. */
    static int printStarted(Session session, WaitOptions wait, String sentence, Doc response, Receipt.Next... more) {
        String operation = response.str("receipt.ids.operation");
        List<Receipt.Next> next = new ArrayList<>();
        if (!operation.isEmpty()) {
            next.add(new Receipt.Next("wait", "vt wait operation " + operation));
        }
        next.addAll(List.of(more));
        Receipt receipt = new Receipt(sentence, "", response, session.idempotencyKey(), next);
        if (operation.isEmpty()) {
            receipt.print(session);
            return 0;
        }
        return new StatusWait("operation " + operation, "/v1/operations/" + operation, "succeeded")
                .finish(session, wait, receipt);
    }

    private static Doc newest(Session session, Doc vm) {
        return snapshots(session, vm).stream()
                .filter(snapshot -> snapshot.str("status").equals("succeeded"))
                .reduce((older, newer) -> newer)
                .orElse(Doc.NULL);
    }

    private static List<Doc> snapshots(Session session, Doc vm) {
        return session.api().list(VmCommand.path(vm) + "/snapshots", "listing snapshots of VM " + vm.str("name"));
    }

    @Command(name = "snapshot", description = "Take a snapshot of a VM's disk")
    @SuppressWarnings("NullAway.Init")
    static final class Snapshot extends VmCommand {
        @Option(names = "--note", paramLabel = "TEXT", description = "Note to store with the snapshot")
        private @Nullable String note;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Doc vm = vm(session);
            String name = vm.str("name");
            Map<String, Object> body = note == null ? Map.of() : Map.of("note", note);
            Doc response = session.change("POST", path(vm) + "/snapshots", body, "taking a snapshot of VM " + name);
            return printStarted(
                    session,
                    wait,
                    "started a snapshot of VM " + name,
                    response,
                    new Receipt.Next(
                            "revert",
                            "vt vms snapshots revert " + name + " --to " + response.str("receipt.ids.snapshot")));
        }
    }

    @Command(name = "snapshots", description = "List the snapshots of a VM")
    static final class Snapshots extends VmCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = snapshots(session, vm(session));
            session.printList("vm_snapshot", items, () -> {
                Table table = new Table("ID", "STATUS", "NOTE", "SIZE", "CONSISTENCY", "CREATED");
                items.forEach(item -> table.row(
                        item.str("id"),
                        item.str("status"),
                        item.str("note"),
                        ResourceType.size(item.str("size_bytes")),
                        item.str("consistency"),
                        Text.time(item.str("created_at"))));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "delete-snapshot", description = "Delete a snapshot of a VM")
    @SuppressWarnings("NullAway.Init")
    static final class DeleteSnapshot extends VmCommand {
        @Parameters(index = "1", paramLabel = "SNAPSHOT", description = "Snapshot ID")
        private String snapshot;

        @Override
        protected int run(Session session) {
            Doc vm = vm(session);
            return confirmAndDelete(session, vm.str("name"), "snapshot", path(vm) + "/snapshots", snapshot);
        }
    }

    @Command(name = "revert", description = "Revert a stopped VM's disk to a snapshot; later writes are lost")
    @SuppressWarnings("NullAway.Init")
    static final class Revert extends VmCommand {
        @Option(names = "--to", paramLabel = "SNAPSHOT", description = "Snapshot ID (default: the latest)")
        private @Nullable String snapshot;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Doc vm = vm(session);
            String name = vm.str("name");
            String to = snapshot == null ? newest(session, vm).str("id") : snapshot;
            if (to.isEmpty()) {
                throw usage("VM " + name + " has no snapshot");
            }
            Confirm.byTyping(session, name, "revert VM " + name + " to snapshot " + to);
            Doc response =
                    session.change("POST", path(vm) + "/revert", Map.of("snapshot_id", to), "reverting VM " + name);
            return printStarted(
                    session,
                    wait,
                    "reverting VM " + name + " to " + to,
                    response,
                    new Receipt.Next("start", "vt vms start " + name));
        }
    }

    @Command(name = "clone", description = "Create a VM from a copy of another VM's disk")
    @SuppressWarnings("NullAway.Init")
    static final class Clone extends VmCommand {
        @Parameters(index = "1", paramLabel = "NAME", description = "Name of the new VM")
        private String name;

        @Option(
                names = "--from",
                paramLabel = "SNAPSHOT",
                description = "ID of the snapshot to clone (default: the current disk)")
        private @Nullable String snapshot;

        @Option(names = "--start", description = "Start the new VM")
        private boolean start;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Doc vm = vm(session);
            Map<String, Object> body = new LinkedHashMap<>(Map.of("name", name));
            if (snapshot != null) {
                body.put("snapshot_id", snapshot);
            }
            body.put("start", start);
            Doc response = session.change("POST", path(vm) + "/clone", body, "cloning VM " + vm.str("name"));
            return printStarted(
                    session,
                    wait,
                    "cloning VM " + vm.str("name") + " to " + name,
                    response,
                    new Receipt.Next("describe", "vt vms describe " + name));
        }
    }

    @Command(name = "migrate", description = "Move a VM to another node, keeping its disk and address")
    @SuppressWarnings("NullAway.Init")
    static final class Migrate extends VmCommand {
        @Option(names = "--to", paramLabel = "NODE", required = true, description = "Node name or ID")
        private String node;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Doc vm = vm(session);
            Doc to = DescribeCommand.find(session, NodeCli.NODE, node);
            String name = vm.str("name");
            Doc response =
                    session.change("POST", path(vm) + "/migrate", Map.of("node_id", to.str("id")), "moving VM " + name);
            return printStarted(
                    session,
                    wait,
                    "moving VM " + name + " to node " + to.str("name"),
                    response,
                    new Receipt.Next("describe", "vt vms describe " + name));
        }
    }

    @Command(name = "create", description = "Create a template from a VM's current disk")
    @SuppressWarnings("NullAway.Init")
    static final class CreateTemplate extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Unique template name")
        private String name;

        @Option(names = "--from", paramLabel = "VM", required = true, description = "VM name or ID")
        private String vm;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Doc source = DescribeCommand.find(session, VmCli.VM, vm);
            Doc response = session.change(
                    "POST",
                    "/v1/templates",
                    Map.of("name", name, "vm_id", source.str("id")),
                    "creating template " + name);
            return printStarted(
                    session,
                    wait,
                    "creating template " + name + " from VM " + source.str("name"),
                    response,
                    new Receipt.Next("use", "vt vms create NAME --template " + name));
        }
    }

    @Command(name = "cancel", description = "Cancel an operation and discard its partial result")
    @SuppressWarnings("NullAway.Init")
    static final class Cancel extends VtCommand {
        @Parameters(paramLabel = "ID", description = "Operation ID")
        private String id;

        @Override
        protected int run(Session session) {
            Doc response =
                    session.change("POST", "/v1/operations/" + id + "/cancel", null, "cancelling operation " + id);
            return Receipt.done(
                    session, "cancelled operation " + id, response, new Receipt.Next("list", "vt vms operations list"));
        }
    }
}
