package dev.vt.control.compute.vmdisk;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.PlannedPools;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;

/** The facade for data disks. Stateless. */
public final class Disks {
    private static final String NAME_SCOPE = "disk_name";
    private static final int MAX_NAME = 64;
    private static final String ROWS = """
            (SELECT disks.*, here.state AS device FROM disks
             LEFT JOIN disk_devices here ON here.disk_id = disks.id AND here.node_id = disks.node_id) AS disks""";

    private Disks() {}

    /** Returns the disk even if it is deleted. */
    public static Optional<Disk> find(Handle handle, String id) {
        return where(handle, "id = :value", id).stream().findFirst();
    }

    /** Returns the disks of a VM, sorted by slot. */
    public static List<Disk> attached(Handle handle, String vmId) {
        return where(handle, "vm_id = :value ORDER BY slot", vmId);
    }

    /** Returns the disks that a restore of the VM detached and that were not attached again, sorted by name. */
    public static List<Disk> leftBehindBy(Handle handle, String vmId) {
        return where(handle, "left_by_vm_id = :value AND deleted_at IS NULL ORDER BY name", vmId);
    }

    /** Returns the disks of a node that are not deleted, sorted by id. */
    public static List<Disk> on(Handle handle, String nodeId) {
        return where(handle, "node_id = :value AND deleted_at IS NULL ORDER BY id", nodeId);
    }

    private static List<Disk> where(Handle handle, String condition, String value) {
        return handle.createQuery("SELECT * FROM " + ROWS + " WHERE " + condition)
                .bind("value", value)
                .map((row, context) -> Disk.of(row))
                .list();
    }

    /** Returns one problem for each disk whose data was lost with its node. */
    public static List<ActiveProblem> problems(Handle handle) {
        return handle.createQuery("SELECT * FROM disks WHERE lost AND deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Disk.of(row))
                .map(disk -> ActiveProblem.error(
                        "disk_lost",
                        Subject.inCluster(Subject.Kind.DISK, disk.id(), disk.name()),
                        "the data of disk " + disk.name() + " was lost with its node",
                        null,
                        "vt vms disks describe " + disk.id()))
                .list();
    }

    public static Reply page(Call call, Handle handle, Function<Disk, ObjectNode> json) {
        return ListQuery.of(ROWS)
                .filter(call, "name")
                .filter(call, "node_id")
                .filter(call, "vm_id")
                .live()
                .page(call, handle, (row, context) -> json.apply(Disk.of(row)));
    }

    /** Returns the devices that a node must delete, sorted by disk id. */
    public static List<PlannedPools.ObsoleteDisk> obsoleteOn(Handle handle, String nodeId) {
        return handle.createQuery("""
                        SELECT disks.id, disks.pool FROM disk_devices JOIN disks ON disks.id = disk_devices.disk_id
                        WHERE disk_devices.node_id = :node AND state = 'obsolete' ORDER BY disks.id""")
                .bind("node", nodeId)
                .map((row, context) -> new PlannedPools.ObsoleteDisk(row.getString(1), row.getString(2)))
                .list();
    }

    /** The disks in one pool, including devices that the node has yet to receive or delete. */
    public record Usage(String nodeId, String pool, int count, long bytes) {}

    public static List<Usage> usage(Handle handle) {
        return handle.createQuery("""
                        SELECT node_id, pool, count(*), sum(size_bytes) FROM (
                          SELECT id, node_id, pool, size_bytes FROM disks WHERE deleted_at IS NULL AND NOT lost
                          UNION
                          SELECT id, disk_devices.node_id, pool, size_bytes FROM disk_devices JOIN disks ON disks.id = disk_devices.disk_id
                        ) AS stored GROUP BY node_id, pool""")
                .map((row, context) -> new Usage(row.getString(1), row.getString(2), row.getInt(3), row.getLong(4)))
                .list();
    }

    /** Returns the precondition that no disk is added to this node or VM concurrently. Call it before reading their disks. */
    public static Precondition guard(Handle handle, String nodeOrVmId) {
        long version = handle.createQuery("SELECT last_event_id FROM disk_guards WHERE id = :id")
                .bind("id", nodeOrVmId)
                .mapTo(Long.class)
                .findOne()
                .orElse(0L);
        return new Precondition.Row("disk_guards", nodeOrVmId, version);
    }

    /** Adds a new disk to the draft and returns its id. */
    public static String create(Draft draft, DiskEvent.Created created) {
        return create(draft, draft.newId("disk"), created);
    }

    static String create(Draft draft, String id, DiskEvent.Created created) {
        draft.expect(Disk.key(id), 0)
                .require(
                        new Precondition.Claim(NAME_SCOPE, created.name(), Disk.key(id)),
                        Problem.of(ErrorCode.NAME_TAKEN, "another disk is already named " + created.name())
                                .withHint("choose another name, or delete that disk: vt vms disks delete "
                                        + created.name()))
                .append(encode(id, created))
                .change(Change.create("disk", id, created.name()));
        return id;
    }

    /** Adds a disk for a clone of the source's VM, in the same slot and pool. Must precede the event that places the clone. */
    public static void createForClone(Draft draft, Disk source, String vmId, String vmName) {
        draft.expect(Disk.key(source.id()), source.row().resourceVersion());
        DiskEvent.Created original = new DiskEvent.Created(
                source.name(), source.sizeBytes(), source.nodeId(), source.pool(), source.pinned());
        createCopy(draft, original, source.slot(), vmId, vmName);
    }

    /** Adds a disk like the original to a VM that the same draft creates. Its name starts with the VM's. */
    public static void createCopy(Draft draft, DiskEvent.Created original, int slot, String vmId, String vmName) {
        String name = vmName + "-" + original.name();
        if (name.length() > MAX_NAME) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_ARGUMENT,
                            "the new VM's disk would be named " + name + ", which is longer than " + MAX_NAME
                                    + " characters")
                    .withHint("choose a shorter name for the new VM"));
            return;
        }
        String id = create(
                draft,
                new DiskEvent.Created(
                        name, original.sizeBytes(), original.nodeId(), original.pool(), original.pinned()));
        draft.append(encode(id, new DiskEvent.Attached(vmId, slot)));
    }

    /** Adds an event of an existing disk to the draft. */
    public static void append(Draft draft, Disk disk, DiskEvent event) {
        draft.expect(Disk.key(disk.id()), disk.row().resourceVersion()).append(encode(disk.id(), event));
        if (event instanceof DiskEvent.Deleted) {
            draft.require(new Precondition.ReleaseAll(Disk.key(disk.id())));
        }
    }

    static NewEvent encode(String id, DiskEvent event) {
        return DiskEvent.CODEC.encode(Disk.key(id), Owner.NONE, event);
    }
}
