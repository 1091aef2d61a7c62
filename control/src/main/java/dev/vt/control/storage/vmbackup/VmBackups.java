package dev.vt.control.storage.vmbackup;

import dev.vt.api.node.VmBackupJob;
import dev.vt.backup.recovery.Catalog;
import dev.vt.control.cluster.backupstore.Rehearsal;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmRestore;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.control.storage.volumebackup.RepositoryKeys;
import dev.vt.control.storage.volumebackup.VolumeJobs;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** The facade for VM backups. Thread-safe. */
public final class VmBackups {
    private final StateReader state;
    private final Vms vms;
    private final BackupStores stores;
    private final RepositoryKeys keys;
    private final Supplier<String> clusterId;

    public VmBackups(StateReader state, Vms vms, BackupStores stores, RepositoryKeys keys, Supplier<String> clusterId) {
        this.state = state;
        this.vms = vms;
        this.stores = stores;
        this.keys = keys;
        this.clusterId = clusterId;
    }

    /** Returns the ids of the VMs that have a backup, including deleted VMs. */
    public static Set<String> vmIds(Handle handle) {
        return handle.createQuery("SELECT DISTINCT vm_id FROM vm_backups WHERE deleted_at IS NULL")
                .mapTo(String.class)
                .set();
    }

    public static boolean isBackupId(String jobId) {
        return jobId.startsWith(VmBackup.ID_PREFIX + "_");
    }

    Optional<VmBackup> find(String id) {
        return state.read(handle -> VmBackupQueries.find(handle, id));
    }

    BackupSource source(Vm vm) {
        return state.read(handle -> BackupSource.of(handle, vm));
    }

    /** Returns the ids of the backups that are being restored. */
    Set<String> inUse() {
        return state.read(Vms::restoring).stream()
                .map(vm -> Objects.requireNonNull(vm.restore()).from().backupId())
                .collect(Collectors.toSet());
    }

    boolean isReachable(String nodeId) {
        return node(nodeId).filter(VmBackups::isReachable).isPresent();
    }

    private static boolean isReachable(Node node) {
        return !node.deleted()
                && !node.fenced()
                && node.state() != NodeState.Admission.REVOKED
                && node.health() != NodeState.Health.OFFLINE;
    }

    private Optional<Node> node(String nodeId) {
        return state.read(handle -> Nodes.find(handle, nodeId));
    }

    /** Returns why the VM cannot be backed up now. */
    Optional<Problem> obstacle(Vm vm) {
        BackupSource source = source(vm);
        if (stores.first().isEmpty()) {
            return Optional.of(stores.allowWrites() ? Vms.noBackupStore() : Rehearsal.refusal());
        }
        if (vm.operation() != null) {
            return Optional.of(Problem.of(
                            ErrorCode.VM_BUSY,
                            "the VM is busy with " + vm.operation().id())
                    .withHint("vt wait operation " + vm.operation().id()));
        }
        if (source.nodeId() == null) {
            return Optional.of(Problem.of(ErrorCode.VM_STATE, "VM " + vm.name() + " has no disk until it has run")
                    .withHint("vt vms start " + vm.name() + " --wait"));
        }
        Node node = node(source.nodeId()).filter(VmBackups::isReachable).orElse(null);
        if (node == null) {
            return Optional.of(Problem.of(ErrorCode.NODE_UNREACHABLE, "the node of VM " + vm.name() + " is offline")
                    .withHint("vt nodes describe " + source.nodeId()));
        }
        if (!source.isSettled()) {
            return Optional.of(Problem.of(
                            ErrorCode.VM_STATE,
                            "only a running, paused or stopped VM can be backed up; it is "
                                    + vm.status().word())
                    .withHint("vt vms describe " + vm.name()));
        }
        boolean capable = node.inventory().drivers().stream()
                .anyMatch(driver ->
                        driver.capabilities() != null && driver.capabilities().contains(VmBackupJob.CAPABILITY));
        return capable
                ? Optional.empty()
                : Optional.of(
                        Problem.of(ErrorCode.NOT_SUPPORTED, "the agent of node " + node.name() + " cannot back up VMs")
                                .withHint("upgrade the agent"));
    }

    /** Adds a new backup of the VM to the draft, or refuses the draft. */
    void start(Draft draft, String id, Vm vm, VmBackup.Trigger trigger) {
        Optional<Problem> obstacle = obstacle(vm);
        if (obstacle.isPresent()) {
            draft.refuse(obstacle.get());
            return;
        }
        String store = stores.first().orElseThrow();
        String nodeId = Objects.requireNonNull(vm.place()).nodeId();
        List<VmBackup> history = state.read(handle -> VmBackupQueries.of(handle, vm.id()));
        List<VmBackup> running = history.stream()
                .filter(backup -> backup.status() == VmBackup.Status.RUNNING)
                .toList();
        // One may wait, so that a request does not fail because a scheduled backup happens to be running.
        if (running.size() > 1) {
            draft.refuse(
                    Problem.of(ErrorCode.VM_BUSY, "backup " + running.getFirst().id() + " of the VM is already waiting")
                            .withHint("vt vms backups list " + vm.name()));
            return;
        }
        keys.ensure(draft, vm.id());
        draft.expect(vm.key(), vm.row().resourceVersion()).expect(VmBackup.key(id), 0);
        draft.append(VmBackup.encode(
                id,
                new VmBackupEvent.Created(
                        vm.id(),
                        vm.name(),
                        trigger,
                        nodeId,
                        vm.runEpoch(),
                        node(nodeId).orElseThrow().inventory().arch(),
                        store,
                        VmBackupPlanner.repository(store, nodeId, history)
                                .orElseGet(() -> clusterId.get() + "/vms/" + vm.id() + "/" + id),
                        source(vm).disks(),
                        running.isEmpty() ? VmBackupPlanner.purge(store, history, draft.now()) : null)));
    }

    /** Adds events to a backup, provided that it has not changed since it was read. */
    static void append(Draft draft, VmBackup backup, VmBackupEvent... events) {
        draft.expect(VmBackup.key(backup.id()), backup.row().resourceVersion());
        for (VmBackupEvent event : events) {
            draft.append(VmBackup.encode(backup.id(), event));
        }
    }

    /** Returns why a backup cannot be restored. */
    Optional<Problem> unusable(VmBackup backup) {
        if (!backup.isUsable()) {
            return Optional.of(Problem.of(
                            ErrorCode.BACKUP_NOT_USABLE,
                            backup.row().deleted() ? "the backup was deleted" : "the backup has not succeeded")
                    .withHint("vt vms backups list " + backup.created().vmName()));
        }
        if (!stores.names().contains(backup.created().store())) {
            return Optional.of(Problem.of(
                            ErrorCode.BACKUP_NOT_USABLE,
                            "the backup's store, " + backup.created().store() + ", is no longer configured")
                    .withHint("add it to backup.stores again; to show the current stores: vt config show"));
        }
        return Optional.empty();
    }

    /** Makes every copy of a VM's backups unreadable. */
    void destroyKey(Draft draft, String vmId) {
        keys.destroy(draft, vmId);
    }

    /**
     * Returns the key and the store for a backup or a restore operation, if the node is currently meant to run it.
     *
     * @throws dev.vt.control.crypto.masterkey.MasterKeyUnavailableException if this server lacks the master key
     */
    public Optional<VolumeJobs.Credentials> credentials(String nodeId, String jobId) {
        return (isBackupId(jobId) ? written(nodeId, jobId) : read(nodeId, jobId))
                .flatMap(backup -> stores.open(backup.created().store())
                        .flatMap(store -> keys.open(backup.vmId())
                                .map(password -> new VolumeJobs.Credentials(Owner.NONE, password, store))));
    }

    private Optional<VmBackup> written(String nodeId, String backupId) {
        return find(backupId)
                .filter(backup -> backup.status() == VmBackup.Status.RUNNING
                        && backup.created().nodeId().equals(nodeId))
                .filter(backup -> vms.find(backup.vmId())
                        .filter(vm ->
                                VmBackupPlanner.superseded(backup, source(vm)).isEmpty())
                        .isPresent());
    }

    private Optional<VmBackup> read(String nodeId, String operationId) {
        for (Vm vm : state.read(Vms::restoring)) {
            VmRestore restore = Objects.requireNonNull(vm.restore());
            if (Objects.requireNonNull(vm.operation()).id().equals(operationId)
                    && vm.status() != VmStatus.SCHEDULING
                    && vm.place() != null
                    && vm.place().nodeId().equals(nodeId)) {
                return find(restore.from().backupId());
            }
        }
        return Optional.empty();
    }

    /** Returns the VMs that have a restorable backup. */
    public List<Catalog.Subject> catalog() {
        return state.read(VmBackupQueries::byVm).values().stream()
                .map(all -> all.stream().filter(VmBackup::isUsable).toList())
                .filter(usable -> !usable.isEmpty())
                .flatMap(usable -> catalogEntry(usable).stream())
                .toList();
    }

    private Optional<Catalog.Subject> catalogEntry(List<VmBackup> backups) {
        String id = backups.getFirst().vmId();
        Optional<Vm> vm = vms.find(id);
        String name = vm.map(Vm::name).orElse(backups.getFirst().created().vmName());
        String baseImage = vm.map(found -> found.definition().image())
                .filter(image -> image.firmware() == null)
                .map(image -> image.ref())
                .orElse(null);
        return keys.open(id)
                .map(key -> new Catalog.Subject(
                        Catalog.Kind.VM,
                        id,
                        null,
                        name,
                        new String(key, StandardCharsets.US_ASCII),
                        baseImage,
                        backups.stream().map(VmBackup::catalogEntry).toList()));
    }
}
