package dev.vt.control.compute.vm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.compute.vm.state.BackupSchedule;
import dev.vt.control.compute.vm.state.RestorePoint;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmGuest;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.lease.Fencing;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The facade for standalone VMs. Thread-safe. */
public final class Vms {
    /** The cluster feature level that introduced VMs. */
    private static final int LEVEL = 3;

    private final StateReader state;
    private final IntSupplier featureLevel;
    private final VmBackupLookup backups;
    private final VmHaLookup ha;
    private final BooleanSupplier hasBackupStore;
    private final GuestAgents agents;
    private final Clock clock;

    public Vms(
            StateReader state,
            IntSupplier featureLevel,
            VmBackupLookup backups,
            VmHaLookup ha,
            BooleanSupplier hasBackupStore,
            Heartbeats heartbeats,
            Clock clock) {
        this.agents = new GuestAgents(heartbeats);
        this.backups = backups;
        this.ha = ha;
        this.hasBackupStore = hasBackupStore;
        this.clock = clock;
        this.state = state;
        this.featureLevel = featureLevel;
    }

    /** Whether every server supports VMs. */
    public boolean supported() {
        return featureLevel.getAsInt() >= LEVEL;
    }

    public static Problem unsupported() {
        return Problem.of(ErrorCode.NOT_SUPPORTED, "not all servers support VMs yet")
                .withHint("finish upgrading the servers");
    }

    /** Returns the VM even if it is deleted. */
    public Optional<Vm> find(String id) {
        return state.read(handle -> find(handle, id));
    }

    static Optional<Vm> find(Handle handle, String id) {
        return handle.createQuery("SELECT * FROM vms WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Vm.of(row))
                .findOne();
    }

    /** Returns the API representation of a VM. */
    ObjectNode show(Vm vm) {
        return state.read(handle -> show(handle, views(handle), vm));
    }

    public VmViews views(Handle handle) {
        return new VmViews(handle, ha);
    }

    public ObjectNode show(Handle handle, VmViews views, Vm vm) {
        VmResponse.FailedOperation failed = VmOperations.lastFailed(
                        handle, vm.id(), clock.instant().minus(ActiveProblem.FAILURE_SHOWN_FOR))
                .map(VmResponse.FailedOperation::of)
                .orElse(null);
        VmViews.KnownStatus status = views.status(vm);
        return RecordJson.write(
                VmResponse.of(vm, status, views.ha(vm), protection(handle, vm), agents.state(vm, status), failed));
    }

    /** Returns the problems of VMs that {@code vt cluster status} shows. */
    public List<ClusterCondition> conditions(Handle handle) {
        VmViews views = views(handle);
        List<ClusterCondition> overdue = withBackupSchedule(handle).stream()
                .flatMap(vm -> protection(handle, vm).condition(vm.id(), vm.name()).stream())
                .limit(VmViews.MAX_CONDITIONS)
                .toList();
        return Stream.of(views.unavailable(), views.waitingRestarts(), overdue)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the backup from which a failover would restore the VM. See {@link VmRestores}. */
    public Optional<RestorePoint> latestBackup(String vmId) {
        return state.read(handle -> backups.latest(handle, vmId));
    }

    public VmProtection protection(Handle handle, Vm vm) {
        return VmProtection.of(
                vm,
                backups.latest(handle, vm.id()).orElse(null),
                backups.lastFailure(handle, vm.id()).orElse(null),
                clock.instant());
    }

    /**
     * Adds a change of a VM's backup schedule to the draft. Refuses the draft if the cluster has no backup store.
     *
     * @return false if the schedule is unchanged
     */
    public boolean scheduleBackups(
            Draft draft, String vmId, @Nullable BackupSchedule old, @Nullable BackupSchedule wanted) {
        if (Objects.equals(old, wanted)) {
            return false;
        }
        if (wanted != null && !hasBackupStore.getAsBoolean()) {
            draft.refuse(noBackupStore());
        }
        draft.append(Vm.encode(vmId, new VmEvent.BackupScheduleSet(wanted)));
        return true;
    }

    /**
     * Adds a change of a VM's high availability to the draft.
     *
     * @return false if it is unchanged
     */
    public boolean setHa(Draft draft, String vmId, @Nullable Fencing old, @Nullable Fencing wanted) {
        if (old == wanted) {
            return false;
        }
        if (wanted != null && !hasBackupStore.getAsBoolean()) {
            draft.refuse(noBackupStore());
        } else if (wanted == Fencing.DEVICE && !ha.hasFenceHook()) {
            draft.refuse(Problem.of(
                            ErrorCode.NOT_SUPPORTED, "device fencing needs a fence hook, and the leader has none")
                    .withHint("set fence_hook = \"/etc/vt/fence\" in each server.toml, or use --ha-fencing self"));
        }
        draft.append(Vm.encode(vmId, new VmEvent.HaSet(wanted)));
        return true;
    }

    /** Returns the VMs that restart on another node when theirs fails, oldest first. */
    public static List<Vm> highlyAvailable(Handle handle) {
        return handle.createQuery("SELECT * FROM vms WHERE ha_fencing IS NOT NULL AND deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Vm.of(row))
                .list();
    }

    /** Returns the images and ISOs of the existing VMs and templates, and the images of the deleted VMs with these ids. */
    public static List<VmImage> images(Handle handle, Set<String> deletedIds) {
        List<VmImage> images = handle.createQuery(
                        "SELECT DISTINCT image FROM vms WHERE deleted_at IS NULL OR id = ANY(:ids)")
                .bindArray("ids", String.class, deletedIds)
                .map((row, context) -> RecordJson.read(Json.parse(row.getString("image")), VmImage.class))
                .list();
        Stream<VmImage> isos = guests(handle).stream()
                .flatMap(guest -> Stream.ofNullable(guest.iso()))
                .map(VmGuest.Iso::image);
        return Stream.concat(images.stream(), isos).toList();
    }

    /** Returns the distinct guest settings of the existing VMs and templates. */
    public static List<VmGuest> guests(Handle handle) {
        return handle.createQuery("SELECT DISTINCT guest FROM vms WHERE deleted_at IS NULL")
                .map((row, context) -> JsonColumns.read(row, "guest", VmGuest.class))
                .list();
    }

    public static Problem noBackupStore() {
        return Problem.of(ErrorCode.NOT_SUPPORTED, "the cluster has no backup store")
                .withHint("vt backups setup s3:https://HOST/BUCKET");
    }

    /** Returns the VMs that are not deleted, sorted by id. */
    public static List<Vm> existing(Handle handle) {
        return handle.createQuery("SELECT * FROM vms WHERE deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Vm.of(row))
                .filter(vm -> !vm.definition().isTemplate())
                .list();
    }

    /**
     * Adds a change of a VM's backup schedule to the draft.
     *
     * @param everySeconds 0 for no schedule; null for the default, which only a highly available VM has
     * @param keepLast null for the default
     */
    public void rescheduleBackups(Draft draft, Vm vm, @Nullable Integer everySeconds, @Nullable Integer keepLast) {
        boolean ha = vm.haFencing() != null;
        int every = Objects.requireNonNullElse(everySeconds, ha ? HaRequest.DEFAULT_BACKUPS.everySeconds() : 0);
        new Checks()
                .that(
                        every == 0 || every >= BackupSchedule.MIN_SECONDS,
                        "/every_seconds",
                        "must be at least 1 minute, or 0 for no scheduled backups")
                .that(
                        every != 0 || !ha,
                        "/every_seconds",
                        "cannot be 0: a highly available VM restarts from its backups; first run vt vms update "
                                + vm.name() + " --ha off")
                .done();
        draft.expect(vm.key(), vm.row().resourceVersion());
        int keep = Objects.requireNonNullElse(keepLast, BackupSchedule.DEFAULT_KEEP);
        scheduleBackups(draft, vm.id(), vm.backupSchedule(), every == 0 ? null : new BackupSchedule(every, keep));
    }

    /** Returns the VMs that have a backup schedule, sorted by id. */
    public static List<Vm> withBackupSchedule(Handle handle) {
        return handle.createQuery(
                        "SELECT * FROM vms WHERE backup_schedule IS NOT NULL AND deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Vm.of(row))
                .list();
    }

    /** Returns the VMs that are being restored, sorted by id. */
    public static List<Vm> restoring(Handle handle) {
        return handle.createQuery("SELECT * FROM vms WHERE operation IS NOT NULL AND deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Vm.of(row))
                .filter(vm -> vm.restore() != null)
                .list();
    }

    /** Returns the VMs that wait for a node. The largest come first, because they are the hardest to place. */
    public List<Vm> waiting() {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM vms WHERE status = 'scheduling' ORDER BY memory_bytes DESC, id")
                .map((row, context) -> Vm.of(row))
                .list());
    }

    /** Returns the VMs and templates that are not completely deleted, sorted by id. */
    public List<Vm> all() {
        return state.read(Vms::all);
    }

    public static List<Vm> all(Handle handle) {
        return handle.createQuery("SELECT * FROM vms WHERE status <> 'deleted' ORDER BY id")
                .map((row, context) -> Vm.of(row))
                .list();
    }

    /** Returns the VMs whose disk is on the node, sorted by id. */
    static List<Vm> on(Handle handle, String nodeId) {
        return handle.createQuery("SELECT * FROM vms WHERE node_id = :node AND status <> 'deleted' ORDER BY id")
                .bind("node", nodeId)
                .map((row, context) -> Vm.of(row))
                .list();
    }

    /**
     * A VM that has an overlay address.
     *
     * @param running whether it is running, so that its name resolves
     * @param nodeId its current node; after a migration, the address is still from the original node's block
     */
    public record Member(String vmId, String name, String address, boolean running, String nodeId) {}

    /**
     * Returns the VMs that this node must be able to reach, sorted by id: all VMs with an address if the node has one
     * of them, else none.
     */
    public static List<Member> reachableFrom(Handle handle, String nodeId) {
        return handle.createQuery("""
            SELECT id, name, overlay_ipv6, status = 'running', node_id FROM vms
            WHERE node_id IS NOT NULL AND deleted_at IS NULL AND NOT template
              AND EXISTS (SELECT 1 FROM vms here WHERE here.node_id = :node AND here.deleted_at IS NULL
                AND NOT here.template)
            ORDER BY id\
            """)
                .bind("node", nodeId)
                .map((row, context) -> member(row))
                .list();
    }

    /** Returns those of these VMs that have an address, sorted by id. */
    public static List<Member> members(Handle handle, List<String> vmIds) {
        return vmIds.isEmpty()
                ? List.of()
                : handle.createQuery("""
            SELECT id, name, overlay_ipv6, status = 'running', node_id FROM vms
            WHERE id = ANY(:ids) AND node_id IS NOT NULL AND deleted_at IS NULL ORDER BY id""")
                        .bindArray("ids", String.class, vmIds)
                        .map((row, context) -> member(row))
                        .list();
    }

    private static Member member(ResultSet row) throws SQLException {
        return new Member(row.getString(1), row.getString(2), row.getString(3), row.getBoolean(4), row.getString(5));
    }

    /** Returns the attached data disks, sorted by slot. */
    public List<Disk> disks(String vmId) {
        return state.read(handle -> Disks.attached(handle, vmId));
    }

    /** Returns when the VM's newest snapshot was taken. */
    public Optional<Instant> newestSnapshotTime(String vmId) {
        return new VmOperations(state)
                .newestSnapshot(vmId)
                .map(snapshot -> snapshot.row().createdAt());
    }

    /** Returns the name of each VM that is not yet freed, by id. */
    public static Map<String, String> names(Handle handle) {
        return handle.createQuery("SELECT id, name FROM vms WHERE status <> 'deleted'")
                .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
                .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** The root disks of the VMs and templates on one node. */
    public record RootDisks(int count, long bytes) {}

    /** Returns the root disks by node id. */
    public static Map<String, RootDisks> rootDisks(Handle handle) {
        return handle.createQuery(
                        "SELECT node_id, count(*), sum(disk_bytes) FROM vms WHERE node_id IS NOT NULL AND status <> 'deleted' GROUP BY node_id")
                .map((row, context) -> Map.entry(row.getString(1), new RootDisks(row.getInt(2), row.getLong(3))))
                .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** Returns the node of each live VM that has one, by VM id. */
    public static Map<String, String> nodes(Handle handle) {
        return handle.createQuery("SELECT id, node_id FROM vms WHERE node_id IS NOT NULL AND deleted_at IS NULL")
                .map((row, context) -> Map.entry(row.getString("id"), row.getString("node_id")))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the ids of the VMs that are migrating to the node. */
    public static Set<String> migratingTo(Handle handle, String nodeId) {
        return handle.createQuery("SELECT vm_id FROM vm_disks_elsewhere WHERE node_id = :node AND incoming")
                .bind("node", nodeId)
                .mapTo(String.class)
                .set();
    }

    public static ListQuery listTemplates() {
        return ListQuery.of("vms").equal("template", true);
    }
}
