package dev.vt.cli.cluster;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What is done with disks of VMs: snapshots, clones, templates, and the operations that these are. */
public final class VmDiskCommands {
    private VmDiskCommands() {}

    private static String path(Doc vm) {
        return "/v1/vms/" + vm.str("id");
    }

    /** It goes on by itself, unless there was nothing to do. */
    private static int begun(Session session, String sentence, Doc answer, Receipt.Next... more) {
        String operation = answer.str("receipt.ids.operation");
        List<Receipt.Next> next = new ArrayList<>();
        if (!operation.isEmpty()) {
            next.add(new Receipt.Next("wait", "vt wait operation " + operation));
        }
        next.addAll(List.of(more));
        new Receipt(sentence, "", answer, session.idempotencyKey(), next).print(session);
        return 0;
    }

    private static Doc newest(Session session, Doc vm) {
        return snapshots(session, vm).stream()
                .filter(snapshot -> snapshot.str("status").equals("succeeded"))
                .reduce((older, newer) -> newer)
                .orElse(Doc.NULL);
    }

    private static List<Doc> snapshots(Session session, Doc vm) {
        return session.api().list(path(vm) + "/snapshots", "listing snapshots of VM " + vm.str("name"));
    }

    /** Keeps a disk as it is now. */
    @Command(name = "snapshot", description = "keep a VM's disk as it is now")
    @SuppressWarnings("NullAway.Init")
    public static final class Snapshot extends VtCommand {
        @Parameters(paramLabel = "VM", description = "name or id")
        private String id;

        @Option(names = "--note", paramLabel = "TEXT", description = "what it is for")
        private @Nullable String note;

        @Override
        protected int run(Session session) {
            Doc vm = DescribeCommand.find(session, Kind.VM, id);
            String name = vm.str("name");
            Map<String, Object> body = note == null ? Map.of() : Map.of("note", note);
            Doc answer = session.change("POST", path(vm) + "/snapshots", body, "making a snapshot of VM " + name);
            return begun(
                    session,
                    "began a snapshot of VM " + name,
                    answer,
                    new Receipt.Next(
                            "revert", "vt vms revert " + name + " --to " + answer.str("receipt.ids.snapshot")));
        }
    }

    /** Lists snapshots. */
    @Command(name = "snapshots", description = "list the snapshots of a VM")
    @SuppressWarnings("NullAway.Init")
    public static final class Snapshots extends VtCommand {
        @Parameters(paramLabel = "VM", description = "name or id")
        private String id;

        @Override
        protected int run(Session session) {
            List<Doc> items = snapshots(session, DescribeCommand.find(session, Kind.VM, id));
            session.printList("vm_snapshot", items, () -> {
                Table table = new Table("ID", "STATUS", "NOTE", "SIZE", "CONSISTENCY", "CREATED");
                items.forEach(item -> table.row(
                        item.str("id"),
                        item.str("status"),
                        item.str("note"),
                        Kind.size(item.str("size_bytes")),
                        item.str("consistency"),
                        Text.time(item.str("created_at"))));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    /** Deletes a snapshot. */
    @Command(name = "delete-snapshot", description = "delete a snapshot of a VM")
    @SuppressWarnings("NullAway.Init")
    public static final class DeleteSnapshot extends VtCommand {
        @Parameters(index = "0", paramLabel = "VM", description = "name or id")
        private String id;

        @Parameters(index = "1", paramLabel = "SNAPSHOT", description = "its id")
        private String snapshot;

        @Override
        protected int run(Session session) {
            Doc vm = DescribeCommand.find(session, Kind.VM, id);
            String name = vm.str("name");
            Confirm.typing(session, name, "delete snapshot " + snapshot + " of VM " + name);
            Doc answer = session.change(
                    "DELETE", path(vm) + "/snapshots/" + snapshot, null, "deleting a snapshot of VM " + name);
            Receipt.Next list = new Receipt.Next("list", "vt vms snapshots " + name);
            new Receipt("deleted snapshot " + snapshot, "", answer, session.idempotencyKey(), List.of(list))
                    .print(session);
            return 0;
        }
    }

    /** Gives a VM the disk of a snapshot. */
    @Command(name = "revert", description = "give a stopped VM the disk of a snapshot; what it wrote since is lost")
    @SuppressWarnings("NullAway.Init")
    public static final class Revert extends VtCommand {
        @Parameters(paramLabel = "VM", description = "name or id")
        private String id;

        @Option(names = "--to", paramLabel = "SNAPSHOT", description = "its id; default the newest")
        private @Nullable String snapshot;

        @Override
        protected int run(Session session) {
            Doc vm = DescribeCommand.find(session, Kind.VM, id);
            String name = vm.str("name");
            String to = snapshot == null ? newest(session, vm).str("id") : snapshot;
            if (to.isEmpty()) {
                throw usage("VM " + name + " has no snapshot");
            }
            Confirm.typing(session, name, "revert VM " + name + " to snapshot " + to);
            Doc answer =
                    session.change("POST", path(vm) + "/revert", Map.of("snapshot_id", to), "reverting VM " + name);
            return begun(
                    session,
                    "reverting VM " + name + " to " + to,
                    answer,
                    new Receipt.Next("start", "vt vms start " + name));
        }
    }

    /** Makes a VM like another. */
    @Command(name = "clone", description = "make another VM with a VM's disk")
    @SuppressWarnings("NullAway.Init")
    public static final class Clone extends VtCommand {
        @Parameters(index = "0", paramLabel = "VM", description = "name or id")
        private String id;

        @Parameters(index = "1", paramLabel = "NAME", description = "of the new one")
        private String name;

        @Option(names = "--from", paramLabel = "SNAPSHOT", description = "its id; default the disk as it is now")
        private @Nullable String snapshot;

        @Option(names = "--start", description = "also start it")
        private boolean start;

        @Override
        protected int run(Session session) {
            Doc vm = DescribeCommand.find(session, Kind.VM, id);
            Map<String, Object> body = new LinkedHashMap<>(Map.of("name", name));
            if (snapshot != null) {
                body.put("snapshot_id", snapshot);
            }
            body.put("start", start);
            Doc answer = session.change("POST", path(vm) + "/clone", body, "cloning VM " + vm.str("name"));
            return begun(
                    session,
                    "cloning VM " + vm.str("name") + " to " + name,
                    answer,
                    new Receipt.Next("describe", "vt vms describe " + name));
        }
    }

    /** Moves a VM. */
    @Command(name = "migrate", description = "move a VM with its disk and address to another node")
    @SuppressWarnings("NullAway.Init")
    public static final class Migrate extends VtCommand {
        @Parameters(paramLabel = "VM", description = "name or id")
        private String id;

        @Option(names = "--to", paramLabel = "NODE", required = true, description = "name or id")
        private String node;

        @Override
        protected int run(Session session) {
            Doc vm = DescribeCommand.find(session, Kind.VM, id);
            Doc to = DescribeCommand.find(session, Kind.NODE, node);
            String name = vm.str("name");
            Doc answer =
                    session.change("POST", path(vm) + "/migrate", Map.of("node_id", to.str("id")), "moving VM " + name);
            return begun(
                    session,
                    "moving VM " + name + " to node " + to.str("name"),
                    answer,
                    new Receipt.Next("describe", "vt vms describe " + name));
        }
    }

    /** Makes a template. */
    @Command(name = "create", description = "make a template of a VM, with its disk as it is now")
    @SuppressWarnings("NullAway.Init")
    public static final class CreateTemplate extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "unique among templates")
        private String name;

        @Option(names = "--from", paramLabel = "VM", required = true, description = "name or id")
        private String vm;

        @Override
        protected int run(Session session) {
            Doc source = DescribeCommand.find(session, Kind.VM, vm);
            Doc answer = session.change(
                    "POST",
                    "/v1/templates",
                    Map.of("name", name, "vm_id", source.str("id")),
                    "making template " + name);
            return begun(
                    session,
                    "making template " + name + " of VM " + source.str("name"),
                    answer,
                    new Receipt.Next("use", "vt vms create NAME --template " + name));
        }
    }

    /** Ends an operation. */
    @Command(name = "cancel", description = "end an operation; what it would have made is not there")
    @SuppressWarnings("NullAway.Init")
    public static final class Cancel extends VtCommand {
        @Parameters(paramLabel = "ID", description = "of the operation")
        private String id;

        @Override
        protected int run(Session session) {
            Doc answer = session.change("POST", "/v1/operations/" + id + "/cancel", null, "ending operation " + id);
            Receipt.Next list = new Receipt.Next("list", "vt operations list");
            new Receipt("ended operation " + id, "", answer, session.idempotencyKey(), List.of(list)).print(session);
            return 0;
        }
    }
}
