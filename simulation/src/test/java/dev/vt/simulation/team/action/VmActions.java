package dev.vt.simulation.team.action;

import static dev.vt.simulation.team.action.Action.Who.OPERATOR;

import dev.vt.simulation.team.api.Kind;
import java.util.List;
import java.util.Map;

/** Standalone VMs, with their disks, templates, backups and placement. */
final class VmActions {
    private static final long MIB = 1L << 20;
    private static final int MAX_VMS = 3;

    private VmActions() {}

    static List<Action> all() {
        return List.of(
                OPERATOR.does(
                                5,
                                "vms.create",
                                turn -> Map.of(
                                        "name",
                                        turn.name(),
                                        "image",
                                        turn.team.images.push("machine", 1),
                                        "start",
                                        turn.chance(80),
                                        "resources",
                                        Map.of("memory_bytes", 64 * MIB, "disk_bytes", 256 * MIB)))
                        .upTo(MAX_VMS - 1, Kind.VM),
                OPERATOR.does(
                                1,
                                "vms.create",
                                turn -> Map.of("name", turn.name(), "template_id", turn.id(Kind.TEMPLATE)))
                        .upTo(MAX_VMS, Kind.VM),
                OPERATOR.does(4, "vms.update", AppActions::named),
                OPERATOR.does(
                        3,
                        "vms.update",
                        turn -> Map.of("labels", Map.of("tier", turn.name()), "protected", turn.chance(20))),
                OPERATOR.does(
                        1,
                        "vms.update",
                        turn -> Map.of(
                                "policy", turn.pick(Kind.PLACEMENT_POLICY).text("name"))),
                OPERATOR.does(3, "vms.delete").restarts(Kind.VM),
                OPERATOR.does(4, "vms.start"),
                OPERATOR.does(4, "vms.stop").restarts(Kind.VM),
                OPERATOR.does(1, "vms.reboot").restarts(Kind.VM),
                OPERATOR.does(1, "vms.pause"),
                OPERATOR.does(2, "vms.resume"),
                OPERATOR.does(1, "vms.clone", AppActions::named).upTo(MAX_VMS, Kind.VM),
                OPERATOR.does(2, "vms.migrate", turn -> Map.of("node_id", turn.id(Kind.NODE)))
                        .restarts(Kind.VM),
                OPERATOR.does(2, "vms.revert", turn -> Map.of("snapshot_id", turn.id(Kind.VM_SNAPSHOT)))
                        .restarts(Kind.VM),
                OPERATOR.does(3, "operations.cancel")
                        .on(Kind.OPERATION, operation -> operation.is("status", "running")),
                OPERATOR.does(2, "vm_snapshots.create"),
                OPERATOR.does(2, "vm_snapshots.delete").on(Kind.VM_SNAPSHOT, _ -> true),
                OPERATOR.does(2, "vm_backups.create"),
                OPERATOR.does(1, "vm_backups.delete"),
                OPERATOR.does(1, "vm_backups.restore", AppActions::named).upTo(MAX_VMS, Kind.VM),
                OPERATOR.does(1, "vm_backups.restore").restarts(Kind.VM_BACKUP, "vm_id"),
                OPERATOR.does(1, "vm_backup_policies.update", _ -> Map.of("every_seconds", 604_800, "keep_last", 2)),
                OPERATOR.does(1, "vm_backup_drills.create"),
                OPERATOR.does(2, "templates.create", turn -> Map.of("name", turn.name(), "vm_id", turn.id(Kind.VM)))
                        .upTo(1, Kind.TEMPLATE),
                OPERATOR.does(1, "templates.update", AppActions::named),
                OPERATOR.does(1, "templates.delete"),
                OPERATOR.does(2, "disks.create", turn -> Map.of("name", turn.name(), "size_bytes", 256 * MIB))
                        .upTo(2, Kind.DISK),
                OPERATOR.does(3, "disks.attach", turn -> Map.of("vm_id", turn.id(Kind.VM))),
                OPERATOR.does(2, "disks.detach"),
                OPERATOR.does(
                        1,
                        "disks.grow",
                        turn -> Map.of("size_bytes", turn.pick(Kind.DISK).number("size_bytes") + 4 * MIB)),
                OPERATOR.does(1, "disks.delete"),
                OPERATOR.does(1, "placement_policies.create", AppActions::named).upTo(2, Kind.PLACEMENT_POLICY),
                OPERATOR.does(
                        1, "placement_policies.update", turn -> Map.of("strategy", turn.oneOf("spread", "binpack"))),
                OPERATOR.does(1, "placement_policies.delete"),
                OPERATOR.does(1, "rebalance.run")
                        .disturbing((turn, _) -> turn.all(Kind.VM).forEach(vm -> turn.disturb(vm.id()))));
    }
}
