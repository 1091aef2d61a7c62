package dev.vt.agent.vm;

import dev.vt.agent.boot.BootException;
import dev.vt.agent.diskjob.Causes;
import dev.vt.agent.diskjob.ConsistentCopy;
import dev.vt.agent.diskjob.GuestAccess;
import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.diskjob.JobThread;
import dev.vt.agent.instance.Instances;
import dev.vt.agent.pool.DeviceCopy;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.vmbackup.DiskArchive;
import dev.vt.agent.vmbackup.LiveCopy;
import dev.vt.agent.vmbackup.StagedDisks;
import dev.vt.api.node.DataDisk;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVm.Operation;
import dev.vt.api.node.VmBackupJob;
import dev.vt.backup.Cancellation;
import dev.vt.runtime.Migration;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.channel.GuestChannel;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the operations on VM disks: snapshot, clone, revert, create, migrate and restore. Each is atomic per disk, so an operation
 * interrupted by a crash of the agent is simply repeated. Thread-safe.
 */
final class DiskOperations {
    /** The state of a VM's guest while its disk is read. */
    enum Guest {
        /** The VM is not running. */
        OFF,
        /** The user has paused the VM, which may have unwritten data in memory. */
        PAUSED,
        RUNNING
    }

    private static final Logger log = LoggerFactory.getLogger(DiskOperations.class);

    /** The number of attempts for a transfer. Each uses a new connection, possibly through another server. */
    private static final int MAX_ATTEMPTS = 5;

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(45);
    /** How long the source waits for the servers to decide the result of a migration. */
    private static final Duration DECISION_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration PEER_REPORTS_WITHIN = Duration.ofSeconds(3);

    /** Limited because a copy saturates the node's disk. */
    private static final int MAX_CONCURRENT = 2;

    private final VmDisks disks;
    private final Pool pool;
    private final GuestAccess guests;
    private final Transfers transfers;
    private final Instances runs;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT, true);
    /**
     * Receivers are not limited. If they needed a permit like senders, two nodes that send to each other could
     * deadlock.
     */
    private final Semaphore arrivals = new Semaphore(Integer.MAX_VALUE);

    /** Separate, so that neither backups nor other operations delay a failover, and backups delay nothing. */
    private final Semaphore restores = new Semaphore(2 * MAX_CONCURRENT, true);

    private final Semaphore backups = new Semaphore(MAX_CONCURRENT, true);
    private final DiskArchive archive;

    DiskOperations(VmDisks disks, GuestAccess guests, Transfers transfers, Instances runs, DiskArchive archive) {
        this.archive = archive;
        this.runs = runs;
        this.disks = disks;
        this.pool = disks.pool();
        this.transfers = transfers;
        this.guests = guests;
    }

    Semaphore permits(Operation.Kind kind) {
        return switch (kind) {
            case RECEIVE -> arrivals;
            case RESTORE -> restores;
            case SNAPSHOT, REVERT, CLONE, CREATE, SEND -> permits;
        };
    }

    Semaphore backupPermits() {
        return backups;
    }

    DiskArchive archive() {
        return archive;
    }

    /** Copies all disks of a VM at one point in time, for a backup. The result has the consistency and the length of the pause. */
    JobResult copyDisks(PlannedVm vm, Guest guest, Duration maxPause, StagedDisks staged, BooleanSupplier cancelled)
            throws InterruptedException {
        List<DeviceCopy> copies = new ArrayList<>();
        for (VmDevice device : disks.prepare(vm)) {
            DeviceCopy copy = device.pool().stageCopy(device.id());
            staged.add(device.id().equals(vm.vmId()) ? DiskArchive.ROOT : device.id(), copy.file());
            copies.add(copy);
        }
        LiveCopy live = new LiveCopy(copies, maxPause, cancelled, System::nanoTime);
        if (guest == Guest.RUNNING) {
            live.prepare();
        }
        LongSupplier finish = () -> {
            if (guest == Guest.RUNNING) {
                live.finish();
            } else {
                copies.forEach(copy -> copy.updater().update(cancelled));
            }
            return 0;
        };
        // A repeated attempt updates the same copies, and the caller deletes them.
        return read(vm, guest, maxPause, cancelled, finish, () -> {});
    }

    private JobResult restored(PlannedVm vm, Operation operation, Cancellation cancellation)
            throws InterruptedException {
        VmBackupJob.Source source = Objects.requireNonNull(operation.backup());
        Map<String, DiskArchive.Target> targets = new HashMap<>();
        for (VmDevice device : disks.locate(vm)) {
            String name = device.id().equals(vm.vmId())
                    ? DiskArchive.ROOT
                    : source.disks().get(device.id());
            if (name != null) {
                targets.put(name, new DiskArchive.Target(device.pool(), device.id()));
            }
        }
        return archive.restore(operation.operationId(), source, targets, cancellation);
    }

    JobThread.Body of(PlannedVm vm, Operation operation, Guest guest) {
        String vmId = vm.vmId();
        return cancellation -> switch (operation.kind()) {
            case SNAPSHOT -> {
                // An existing snapshot with this id stays until the new one is complete. The servers may know of it
                // even if this node has lost its record.
                String snapshotId = required(operation.snapshotId());
                List<VmDevice> devices = disks.prepare(vm);
                yield read(
                        vm,
                        guest,
                        ConsistentCopy.MAX_PAUSE,
                        cancellation::isCancelled,
                        () -> sum(
                                devices,
                                device ->
                                        device.pool().takeSnapshot(device.id(), snapshotId, cancellation::isCancelled)),
                        () -> devices.forEach(device -> device.pool().deleteSnapshot(device.id(), snapshotId)));
            }
            case CLONE -> cloned(vm, operation, guest, cancellation);
            case REVERT -> reverted(vm, required(operation.snapshotId()), cancellation);
            case CREATE -> filled(vmId, device(required(operation.sourceId())), cancellation);
            case RESTORE -> restored(vm, operation, cancellation);
            case SEND ->
                runs.isMoving(vmId)
                        ? JobResult.failed("migration_failed", "the source node's agent was restarted")
                        : moved(operation, cancellation, peer -> {
                            SnapshotTransfer.send(disks.locate(vm), vm.snapshots(), peer, cancellation::isCancelled);
                            return guest == Guest.RUNNING ? sendRunning(vmId, peer) : sendDisks(vm, peer, cancellation);
                        });
            case RECEIVE ->
                runs.isMoving(vmId)
                        ? JobResult.moved("", pool.size(vmId))
                        : moved(operation, cancellation, peer -> {
                            String bootId = SnapshotTransfer.receive(disks.locate(vm), peer, cancellation::isCancelled);
                            return bootId.isEmpty()
                                    ? receiveDisks(vm, peer, cancellation)
                                    : receiveRunning(vm, bootId, peer);
                        });
        };
    }

    /** Sends the guest's boot id, which precedes the disks. It is empty for a stopped VM. */
    private static void sendBootId(Transfers.Connection peer, String bootId) throws IOException {
        new DataOutputStream(peer.output()).writeUTF(bootId);
    }

    /** Both nodes have the same list of disks in their plans, because it cannot change during an operation. */
    private JobResult sendDisks(PlannedVm vm, Transfers.Connection peer, Cancellation cancellation) throws IOException {
        sendBootId(peer, "");
        long bytes = 0;
        for (VmDevice device : disks.prepare(vm)) {
            bytes += DiskStream.send(device.path(), peer, cancellation::isCancelled);
        }
        return JobResult.snapshot("application", bytes);
    }

    private JobResult receiveDisks(PlannedVm vm, Transfers.Connection peer, Cancellation cancellation)
            throws IOException {
        long bytes = 0;
        for (VmDevice device : disks.locate(vm)) {
            bytes += DiskStream.receive(device.pool(), device.id(), peer, cancellation::isCancelled);
        }
        return JobResult.snapshot("application", bytes);
    }

    /**
     * Live-migrates a VM. Once it is paused on both nodes, neither resumes it until the servers decide. If no decision
     * arrives, the source reports a failure to force one.
     */
    private JobResult sendRunning(String vmId, Transfers.Connection peer) throws IOException, InterruptedException {
        sendBootId(peer, runs.bootToSend(vmId));
        Migration sent = runs.send(vmId, peer);
        try {
            peer.sendControl(ByteBuffer.allocate(Long.BYTES)
                    .putLong(sent.pause().toMillis())
                    .array());
        } catch (IOException e) {
            log.warn("could not confirm the handover to the other node vm={}", vmId, e);
            return JobResult.failed(
                    "migration_failed", "the source node could not confirm the handover: " + Causes.of(e));
        }
        log.info("vm sent vm={} pause_ms={} bytes={}", vmId, sent.pause().toMillis(), sent.bytes());
        // The plan cancels this job once the servers have decided.
        Thread.sleep(DECISION_TIMEOUT);
        return JobResult.failed("migration_failed", "the other node did not confirm that it received the VM");
    }

    private JobResult receiveRunning(PlannedVm vm, String bootId, Transfers.Connection peer)
            throws IOException, InterruptedException {
        long[] pausedMs = new long[1];
        runs.receive(
                new Assignment(vm.vmId(), vm.generation(), DesiredState.RUNNING, vm.stopGraceS(), vm.spec()),
                bootId,
                peer,
                () -> {
                    long begin = System.nanoTime();
                    pausedMs[0] = release(peer) + (System.nanoTime() - begin) / 1_000_000;
                    return Duration.ofMillis(pausedMs[0]);
                });
        return JobResult.moved("the VM arrived " + pausedMs[0] + " ms after it was paused", pool.size(vm.vmId()));
    }

    private static long release(Transfers.Connection peer) throws InterruptedException {
        try {
            return ByteBuffer.wrap(peer.receiveControl(RELEASE_TIMEOUT)).getLong();
        } catch (IOException | BufferUnderflowException e) {
            // Must not be retried, because the other node may have released the VM.
            throw new VmDriverException(
                    VmDriverException.Kind.TRANSIENT, "migration", "the other node did not release the VM", e);
        }
    }

    /** The sending or receiving side of a migration. */
    @FunctionalInterface
    private interface MigrationSide {
        JobResult run(Transfers.Connection peer) throws IOException, InterruptedException;
    }

    private JobResult moved(Operation operation, Cancellation cancellation, MigrationSide side)
            throws InterruptedException {
        for (int tries = 1; ; tries++) {
            Transfers.Connection opened = null;
            try (Transfers.Connection peer = transfers.open(operation.operationId())) {
                opened = peer;
                return side.run(peer);
            } catch (VmDriverException | BootException | IllegalStateException e) {
                log.warn("live migration failed operation={}", operation.operationId(), e);
                return failedMove(operation, "migration_failed", e, opened);
            } catch (PoolException e) {
                log.warn("could not move a disk operation={}", operation.operationId(), e);
                return failedMove(operation, e.problem().code(), e, opened);
            } catch (IOException e) {
                if (cancellation.isCancelled() || tries == MAX_ATTEMPTS) {
                    log.warn("disk transfer failed operation={}", operation.operationId(), e);
                    return failedMove(operation, "transfer_failed", e, opened);
                }
                log.info("retrying disk transfer operation={}", operation.operationId(), e);
            }
        }
    }

    /** The first report ends the operation, so a node that only lost its peer lets that peer report the real cause. */
    private static JobResult failedMove(
            Operation operation, String reason, Exception cause, Transfers.@Nullable Connection peer)
            throws InterruptedException {
        String node = operation.kind() == Operation.Kind.SEND ? "source" : "target";
        if (peer != null && peer.isLost()) {
            Thread.sleep(PEER_REPORTS_WITHIN);
            return JobResult.failed(
                    reason, "the " + node + " node lost the connection to the other node: " + Causes.of(cause));
        }
        return JobResult.failed(reason, "on the " + node + " node: " + Causes.of(cause));
    }

    private JobResult cloned(PlannedVm vm, Operation operation, Guest guest, Cancellation cancellation)
            throws InterruptedException {
        Map<VmDevice, VmDevice> sources = new LinkedHashMap<>();
        sources.put(disks.root(required(operation.targetId())), disks.root(vm.vmId()));
        for (DataDisk target : operation.targetDisks()) {
            DataDisk source = vm.dataDisks().stream()
                    .filter(disk -> disk.slot() == target.slot())
                    .findFirst()
                    .orElseThrow(() -> absent("the source of " + target.diskId()));
            sources.put(disks.locate(target), disks.prepare(source));
        }
        String snapshotId = operation.snapshotId();
        LongSupplier copy = () -> sum(sources.keySet(), target -> {
            VmDevice source = Objects.requireNonNull(sources.get(target));
            Path file = snapshotId == null ? source.path() : snapshot(source, snapshotId);
            return target.pool().fill(target.id(), file, cancellation::isCancelled);
        });
        return read(
                vm,
                snapshotId == null ? guest : Guest.OFF,
                ConsistentCopy.MAX_PAUSE,
                cancellation::isCancelled,
                copy,
                () -> sources.keySet().forEach(target -> target.pool().delete(target.id())));
    }

    /** A data disk that was attached after the snapshot is left unchanged. */
    private JobResult reverted(PlannedVm vm, String snapshotId, Cancellation cancellation) {
        List<VmDevice> devices = disks.prepare(vm).stream()
                .filter(device -> device.id().equals(vm.vmId())
                        || device.pool().snapshot(device.id(), snapshotId).isPresent())
                .toList();
        return JobResult.snapshot(
                "application",
                sum(
                        devices,
                        device -> device.pool()
                                .fill(device.id(), snapshot(device, snapshotId), cancellation::isCancelled)));
    }

    private static long sum(Collection<VmDevice> devices, ToLongFunction<VmDevice> copy) {
        return devices.stream().mapToLong(copy).sum();
    }

    /** Runs a copy of all the VM's disks, so that it sees them at one point in time. */
    private JobResult read(
            PlannedVm vm, Guest guest, Duration maxPause, BooleanSupplier cancelled, LongSupplier copy, Runnable undo)
            throws InterruptedException {
        String vmId = vm.vmId();
        return switch (guest) {
            case OFF -> JobResult.snapshot("application", copy.getAsLong());
            case PAUSED -> JobResult.snapshot("crash", copy.getAsLong());
            case RUNNING -> {
                ConsistentCopy consistent =
                        new ConsistentCopy(pool, guests, vmId, GuestChannel.KEPT_DISK, maxPause, cancelled);
                yield vm.dataDisks().isEmpty()
                        ? consistent.run(vmId, copy, undo)
                        : consistent.runWithDataDisks(vmId, copy, undo);
            }
        };
    }

    private JobResult filled(String vmId, Path source, Cancellation cancellation) {
        return JobResult.snapshot("application", pool.fill(vmId, source, cancellation::isCancelled));
    }

    private Path device(String id) {
        return pool.device(id).orElseThrow(() -> absent(id));
    }

    private static Path snapshot(VmDevice device, String snapshotId) {
        return device.pool().snapshot(device.id(), snapshotId).orElseThrow(() -> absent(snapshotId));
    }

    private static PoolException absent(String id) {
        return new PoolException(PoolException.Problem.NOT_ON_NODE, id + " is not on this node");
    }

    private static String required(@Nullable String id) {
        if (id == null) {
            throw new PoolException(PoolException.Problem.DRIVER_ERROR, "the operation lacks an id");
        }
        return id;
    }
}
