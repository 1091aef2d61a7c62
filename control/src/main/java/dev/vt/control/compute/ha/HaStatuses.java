package dev.vt.control.compute.ha;

import dev.vt.control.cluster.config.section.HaSection;
import dev.vt.control.compute.ha.FailoverDecider.Facts;
import dev.vt.control.compute.ha.FailoverDecider.Phase;
import dev.vt.control.compute.ha.FailoverDecider.Verdict;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmBackupLookup;
import dev.vt.control.compute.vm.VmHaLookup;
import dev.vt.control.compute.vm.VmHaStatus;
import dev.vt.control.compute.vm.state.RestorePoint;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmRestore;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.fleet.lease.Leases;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.fleet.recovery.Recoveries;
import dev.vt.kernel.lease.Fencing;
import dev.vt.kernel.lease.LeaseRecord;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Reads the facts of a failover. Users see the same verdict that the leader acts on. Thread-safe. */
public final class HaStatuses implements VmHaLookup {
    private final VmBackupLookup backups;
    private final Supplier<HaSection> config;
    private final FenceHook hook;
    private final Clock clock;

    public HaStatuses(VmBackupLookup backups, Supplier<HaSection> config, FenceHook hook, Clock clock) {
        this.backups = backups;
        this.config = config;
        this.hook = hook;
        this.clock = clock;
    }

    @Override
    public VmHaStatus status(Handle handle, Vm vm, Fencing fencing, @Nullable NodeOutage outage) {
        Facts facts = facts(handle, vm, fencing, outage);
        Verdict verdict = FailoverDecider.decide(facts);
        List<String> details = new ArrayList<>();
        if (facts.phase() != Phase.INACTIVE) {
            details.addAll(diskWarnings(handle, vm, outage == null && facts.phase() == Phase.ACTIVE));
        }
        if (verdict.detail() != null) {
            details.add(verdict.detail());
        }
        return new VmHaStatus(
                VmHaStatus.Mode.RESTART,
                fencing,
                verdict.state(),
                details.isEmpty() ? null : String.join("; ", details),
                facts.recentRestarts());
    }

    /** Names the data disks that a restore has left behind, and those that a failover would leave behind. */
    private List<String> diskWarnings(Handle handle, Vm vm, boolean canBackUp) {
        List<String> warnings = new ArrayList<>();
        for (Disk disk : Disks.leftBehindBy(handle, vm.id())) {
            warnings.add("disk " + disk.name() + " was not in the restored backup, so it "
                    + (disk.lost() ? "was lost with its node" : "is detached and still on the previous node")
                    + " (vt vms disks describe " + disk.name() + ")");
        }
        VmRestore restore = vm.restore();
        Optional<RestorePoint> backup = restore == null ? backups.latest(handle, vm.id()) : Optional.of(restore.from());
        backup.ifPresent(point -> Disks.attached(handle, vm.id()).stream()
                .filter(disk -> !disk.wasAttachedAt(point.dataTime()))
                .forEach(disk -> warnings.add("disk " + disk.name()
                        + " was attached after the latest backup, so a failover detaches it and leaves it behind"
                        + (canBackUp ? " (to include it: vt vms backups create " + vm.name() + " --wait)" : ""))));
        return warnings;
    }

    @Override
    public boolean hasFenceHook() {
        return hook.isConfigured();
    }

    Facts facts(Handle handle, Vm vm, Fencing fencing, @Nullable NodeOutage outage) {
        return new Facts(
                vm.id(),
                vm.name(),
                phase(vm),
                fencing,
                outage,
                lease(handle, vm.place()),
                backups.latest(handle, vm.id()).isPresent(),
                Leases.recentFailovers(handle, vm.id(), clock.instant()),
                config.get().maxRestartsPerHour());
    }

    /** A restored log may have lost later terms, so its lease proves nothing until the node has reported. */
    private static LeaseRecord lease(Handle handle, @Nullable VmLocation place) {
        return place == null || Recoveries.unconfirmedNodes(handle).contains(place.nodeId())
                ? LeaseRecord.NONE
                : Leases.of(handle, place.nodeId());
    }

    private static Phase phase(Vm vm) {
        VmRestore restore = vm.restore();
        if (restore == null) {
            return vm.isMeantToRun() ? Phase.ACTIVE : Phase.INACTIVE;
        }
        if (!restore.failover()) {
            return Phase.INACTIVE;
        }
        return vm.status() == VmStatus.SCHEDULING ? Phase.UNPLACED : Phase.RESTORING;
    }
}
