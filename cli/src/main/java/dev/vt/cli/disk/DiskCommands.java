package dev.vt.cli.disk;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.node.NodeCli;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.vm.VmCli;
import dev.vt.cli.volume.VolumeCommands;
import dev.vt.manifest.Sizes;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that create, attach, detach and grow data disks. */
final class DiskCommands {
    private DiskCommands() {}

    private static Doc post(Session session, Doc disk, String action, @Nullable Object body, String activity) {
        return session.change(
                "POST",
                DiskCli.PATH + "/" + disk.str("id") + "/" + action,
                body,
                activity + " disk " + disk.str("name"));
    }

    private static Receipt.Next describe(Doc disk) {
        return new Receipt.Next("describe", "vt vms disks describe " + disk.str("name"));
    }

    @Command(name = "create", description = "Create a blank disk")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Unique disk name")
        private String name;

        @Option(names = "--size", paramLabel = "SIZE", required = true, description = "Disk size, for example 20Gi")
        private String size;

        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "Node name or ID (default: the node with the most unallocated space)")
        private @Nullable String node;

        @Option(names = "--pool", paramLabel = "POOL", description = "Storage pool (default: the node's default pool)")
        private @Nullable String pool;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new TreeMap<>(Map.of("name", name, "size_bytes", VolumeCommands.bytes(size)));
            if (node != null) {
                body.put("node_id", NodeCli.id(session, node));
            }
            if (pool != null) {
                body.put("pool", pool);
            }
            Doc response = session.change("POST", DiskCli.PATH, body, "creating disk " + name);
            return Receipt.done(
                    session,
                    "created disk " + name,
                    response,
                    new Receipt.Next("attach", "vt vms disks attach " + name + " --vm VM"));
        }
    }

    @SuppressWarnings("NullAway.Init")
    abstract static class OnDisk extends VtCommand {
        @Parameters(paramLabel = "DISK", description = "Disk name or ID")
        private String id;

        final Doc disk(Session session) {
            return DescribeCommand.find(session, DiskCli.DISK, id);
        }
    }

    @Command(name = "attach", description = "Attach a disk to a stopped VM")
    @SuppressWarnings("NullAway.Init")
    static final class Attach extends OnDisk {
        @Option(names = "--vm", paramLabel = "VM", required = true, description = "VM name or ID")
        private String vmId;

        @Override
        protected int run(Session session) {
            Doc disk = disk(session);
            Doc vm = DescribeCommand.find(session, VmCli.VM, vmId);
            Doc response = post(session, disk, "attach", Map.of("vm_id", vm.str("id")), "attaching");
            return Receipt.done(
                    session,
                    "attached disk " + disk.str("name") + " to VM " + vm.str("name") + " as "
                            + response.str("resource.device"),
                    response,
                    new Receipt.Next("start", "vt vms start " + vm.str("name")));
        }
    }

    @Command(name = "detach", description = "Detach a disk from its stopped VM; the disk retains its data")
    static final class Detach extends OnDisk {
        @Override
        protected int run(Session session) {
            Doc disk = disk(session);
            return Receipt.done(
                    session,
                    "detached disk " + disk.str("name"),
                    post(session, disk, "detach", null, "detaching"),
                    describe(disk));
        }
    }

    @Command(name = "resize", description = "Grow a disk that is detached or whose VM is stopped")
    @SuppressWarnings("NullAway.Init")
    static final class Resize extends OnDisk {
        @Option(names = "--size", paramLabel = "SIZE", required = true, description = "New size, for example 40Gi")
        private String size;

        @Override
        protected int run(Session session) {
            long bytes = VolumeCommands.bytes(size);
            Doc disk = disk(session);
            Doc response = post(session, disk, "grow", Map.of("size_bytes", bytes), "growing");
            return Receipt.done(
                    session,
                    "grew disk " + disk.str("name") + " to " + Sizes.text(bytes)
                            + "; grow its file system in the guest",
                    response,
                    describe(disk));
        }
    }
}
