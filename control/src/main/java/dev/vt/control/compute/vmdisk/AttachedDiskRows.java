package dev.vt.control.compute.vmdisk;

import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** Applies one event of a VM to the rows of its attached disks. It reads the payload directly, because the VM package depends on this one. */
record AttachedDiskRows(StoredEvent event, Handle tx) {
    static final Set<String> EVENTS = Set.of(
            "vm.placed",
            "vm.status_changed",
            "vm.operation_started",
            "vm.operation_ended",
            "vm.restored",
            "vm_backup.created");

    void apply() {
        String vmId = event.type().startsWith("vm.") ? event.aggregate().id() : field("vm_id");
        Disks.attached(tx, vmId).forEach(this::apply);
    }

    private void apply(Disk disk) {
        switch (event.type()) {
            case "vm.placed" -> placed(disk, field("node_id"));
            case "vm.status_changed" -> {
                if (field("status").equals("running")) {
                    set(disk, disk.nodeId(), "made");
                } else if (field("status").equals("deleted")) {
                    update(disk, "vm_id = NULL");
                }
            }
            case "vm.operation_started" -> {
                if (!field("kind").equals("restore")) {
                    reserveIfUnused(disk);
                }
                if (!field("node_id").isEmpty()) {
                    set(disk, field("node_id"), "incoming");
                }
            }
            case "vm.operation_ended" -> {
                if (!field("reason_code").isEmpty()) {
                    nodesWith(disk, "incoming").forEach(nodeId -> set(disk, nodeId, "obsolete"));
                }
            }
            case "vm_backup.created" -> reserveIfUnused(disk);
            case "vm.restored" -> restored(disk, Instant.parse(field("data_time")));
            default -> throw new IllegalStateException("not handled: " + event.type());
        }
    }

    /** A node creates the device of an unused disk before it copies that disk, even if the VM is stopped. */
    private void reserveIfUnused(Disk disk) {
        if (!disk.hasData() && !disk.lost()) {
            set(disk, disk.nodeId(), "reserved");
        }
    }

    private void placed(Disk disk, String nodeId) {
        if (nodesWith(disk, "incoming").contains(nodeId)) {
            set(disk, nodeId, "made");
        } else if (!nodesWith(disk, "made").contains(nodeId)) {
            set(disk, nodeId, "reserved");
        }
        // A restore that fails returns to the devices that it left.
        if (!field("left_node_id").isEmpty() && !field("reason_code").equals("restore")) {
            discard(disk, field("left_node_id"));
        }
        moveTo(disk, nodeId);
    }

    /** If the disk was attached after the backup and its data is on another node, it is detached and stays there. */
    private void restored(Disk disk, Instant dataTime) {
        Optional<String> elsewhere = nodesWith(disk, "made").stream()
                .filter(nodeId -> !nodeId.equals(disk.nodeId()))
                .findFirst();
        boolean staysBehind = !disk.wasAttachedAt(dataTime) && (elsewhere.isPresent() || disk.lost());
        String home = staysBehind ? elsewhere.orElse("") : disk.nodeId();
        Stream.concat(nodesWith(disk, "made").stream(), nodesWith(disk, "reserved").stream())
                .filter(nodeId -> !nodeId.equals(home))
                .forEach(nodeId -> discard(disk, nodeId));
        update(disk, staysBehind ? "left_by_vm_id = vm_id, vm_id = NULL" : "lost = FALSE");
        if (staysBehind) {
            elsewhere.ifPresent(nodeId -> moveTo(disk, nodeId));
        }
    }

    private String field(String name) {
        return event.payload().path(name).asText("");
    }

    private List<String> nodesWith(Disk disk, String state) {
        return tx.createQuery(
                        "SELECT node_id FROM disk_devices WHERE disk_id = :disk AND state = :state ORDER BY node_id")
                .bind("disk", disk.id())
                .bind("state", state)
                .mapTo(String.class)
                .list();
    }

    private void set(Disk disk, String nodeId, String state) {
        set(disk.id(), nodeId, state);
    }

    void set(String diskId, String nodeId, String state) {
        ViewWrites.of(tx).add("""
                INSERT INTO disk_devices (disk_id, node_id, state, last_event_id) VALUES (?, ?, ?, ?)
                ON CONFLICT (disk_id, node_id) DO UPDATE SET state = excluded.state, last_event_id = excluded.last_event_id""", diskId, nodeId, state, event.eventId());
    }

    /** Adds no row, because the node may have been deleted. */
    private void discard(Disk disk, String nodeId) {
        ViewWrites.of(tx)
                .add(
                        "UPDATE disk_devices SET state = 'obsolete', last_event_id = ? WHERE disk_id = ? AND node_id = ?",
                        event.eventId(),
                        disk.id(),
                        nodeId);
    }

    private void moveTo(Disk disk, String nodeId) {
        ViewWrites.of(tx)
                .add(
                        "UPDATE disks SET node_id = ?, last_event_id = ? WHERE id = ?",
                        nodeId,
                        event.eventId(),
                        disk.id());
    }

    /** Leaves the resource version unchanged, because that counts the disk's own events. */
    private void update(Disk disk, String assignment) {
        ViewWrites.of(tx)
                .add("UPDATE disks SET " + assignment + ", last_event_id = ? WHERE id = ?", event.eventId(), disk.id());
    }
}
