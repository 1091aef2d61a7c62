package dev.vt.cli.disk;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt vms disks}. */
public final class DiskCli implements ResourceProvider {
    static final String PATH = "/v1/disks";

    public static final ResourceType DISK = ResourceType.inCluster(
            "disk",
            PATH,
            Column.of("ID", "id"),
            Column.of("NAME", "name"),
            Column.size("SIZE", "size_bytes"),
            Column.of("STATUS", "status"),
            Column.of("NODE", "node_id"),
            Column.of("POOL", "pool"),
            Column.of("VM", "vm_name"),
            Column.of("DEVICE", "device"));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(DISK);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "vms", vms -> vms.addParent("disks", "Manage data disks for standalone VMs", DiskCli::addCommands));
        commands.movedTo("vms disks", "disks", "disk");
    }

    private static void addCommands(CommandSet disks) {
        disks.add("list", () -> new ListCommand(DISK));
        disks.add("describe", () -> new DescribeCommand(DISK));
        disks.add("create", DiskCommands.Create::new).example("Create a disk", "vt vms disks create data --size 20Gi");
        disks.add("attach", DiskCommands.Attach::new)
                .example("Attach a disk to the stopped VM db", "vt vms disks attach data --vm db");
        disks.add("detach", DiskCommands.Detach::new);
        disks.renamed("grow", "resize");
        disks.add("resize", DiskCommands.Resize::new).example("Grow a disk", "vt vms disks resize data --size 40Gi");
        disks.add("delete", () -> new DeleteCommand(DISK)).summary("Delete a detached disk and its data");
    }
}
