package dev.vt.control.compute.vm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.DataDisk;
import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.VmBackupJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.compute.vm.state.VmAbsence;
import dev.vt.control.compute.vm.state.VmDecider;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmGuest;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmRestore;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.images.ImageReference;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.name.Zone;
import dev.vt.scheduler.view.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Builds the VM section of a node plan. It lists every VM whose disk is on the node, until the node reports the disk
 * deleted.
 */
public final class VmPlans {
    /** The DNS label between a VM's name and the zone. */
    public static final String DOMAIN = "vm";

    private static final String GATEWAY = "fe80::1";
    private static final int MTU = 1420;
    /** A run that has been superseded must not keep serving while it shuts down. */
    private static final int STALE_RUN_GRACE_SECONDS = 1;

    private VmPlans() {}

    /**
     * Returns the planned VMs sorted by id.
     *
     * @param joined the interfaces other than {@code eth0}, by VM id
     */
    public static List<PlannedVm> of(
            Handle handle, String nodeId, Map<String, List<WorkloadSpec.Joined>> joined, VmBackupLookup backups) {
        List<Vm> vms = Vms.on(handle, nodeId);
        Map<Vm, Boolean> foreign = VmOperations.foreign(handle, nodeId);
        if (vms.isEmpty() && foreign.isEmpty()) {
            return List.of();
        }
        String arch = Nodes.find(handle, nodeId)
                .map(node -> node.inventoryJson().path("arch").asText(""))
                .orElse("");
        Map<String, List<String>> snapshots = VmOperations.snapshotIds(handle, nodeId);
        return Stream.concat(
                        vms.stream()
                                .map(vm -> planned(
                                                handle,
                                                nodeId,
                                                vm,
                                                arch,
                                                snapshots.getOrDefault(vm.id(), List.of()),
                                                joined.getOrDefault(vm.id(), List.of()))
                                        .withBackup(backups.job(handle, vm).orElse(null))),
                        foreign.entrySet().stream()
                                .map(each -> isOrigin(each.getKey(), nodeId)
                                        ? retained(each.getKey(), snapshots)
                                        : foreign(
                                                each.getKey(),
                                                each.getValue(),
                                                snapshots.getOrDefault(
                                                        each.getKey().id(), List.of()),
                                                disks(handle, each.getKey().id(), nodeId),
                                                arch,
                                                joined.getOrDefault(
                                                        each.getKey().id(), List.of()))))
                .sorted(Comparator.comparing(PlannedVm::vmId))
                .toList();
    }

    private static boolean isOrigin(Vm vm, String nodeId) {
        VmRestore restore = vm.restore();
        return restore != null && restore.isOrigin(nodeId);
    }

    /** Plans a VM that another node is restoring: stop any run, but retain the disks in case the restore fails. */
    private static PlannedVm retained(Vm vm, Map<String, List<String>> snapshots) {
        return new PlannedVm(
                vm.id(),
                vm.runEpoch(),
                vm.row().resourceVersion(),
                PlannedVm.DesiredState.STOPPED,
                false,
                STALE_RUN_GRACE_SECONDS,
                snapshots.getOrDefault(vm.id(), List.of()),
                null,
                null);
    }

    /** Plans a VM that is on another node: receive its disk if it is migrating here, else delete the local copy. */
    private static PlannedVm foreign(
            Vm vm,
            boolean incoming,
            List<String> snapshots,
            List<DataDisk> disks,
            String arch,
            List<WorkloadSpec.Joined> joined) {
        VmOperation operation = vm.operation();
        PlannedVm.Operation receives = incoming && operation != null
                ? new PlannedVm.Operation(operation.id(), PlannedVm.Operation.Kind.RECEIVE, null, null, null)
                : null;
        return new PlannedVm(
                vm.id(),
                vm.runEpoch(),
                vm.row().resourceVersion(),
                receives == null ? PlannedVm.DesiredState.DELETED : PlannedVm.DesiredState.STOPPED,
                false,
                receives == null ? STALE_RUN_GRACE_SECONDS : vm.stopGraceSeconds(),
                receives == null ? List.of() : snapshots,
                receives,
                receives != null && (vm.status() == VmStatus.RUNNING || !disks.isEmpty())
                        ? spec(vm, arch, joined, disks)
                        : null);
    }

    private static List<DataDisk> disks(Handle handle, String vmId, String nodeId) {
        return Disks.attached(handle, vmId).stream()
                .map(disk -> disk.planned(nodeId))
                .toList();
    }

    private static PlannedVm planned(
            Handle handle,
            String nodeId,
            Vm vm,
            String arch,
            List<String> snapshots,
            List<WorkloadSpec.Joined> joined) {
        PlannedVm.DesiredState desired = desired(vm);
        return new PlannedVm(
                vm.id(),
                vm.runEpoch(),
                vm.generation(),
                desired,
                vm.diskExists(),
                vm.restore() == null ? vm.stopGraceSeconds() : STALE_RUN_GRACE_SECONDS,
                snapshots,
                // A restore waits for the scheduler, which may choose another node.
                vm.restore() != null && vm.status() == VmStatus.SCHEDULING ? null : operation(handle, nodeId, vm),
                desired == PlannedVm.DesiredState.DELETED || vm.definition().isTemplate()
                        ? null
                        : spec(vm, arch, joined, disks(handle, vm.id(), nodeId)));
    }

    private static PlannedVm.@Nullable Operation operation(Handle handle, String nodeId, Vm vm) {
        VmOperation operation = vm.operation();
        return operation == null || !operation.runsOnThisVm()
                ? null
                : new PlannedVm.Operation(
                        operation.id(),
                        switch (operation.kind()) {
                            case SNAPSHOT -> PlannedVm.Operation.Kind.SNAPSHOT;
                            case REVERT -> PlannedVm.Operation.Kind.REVERT;
                            case CLONE -> PlannedVm.Operation.Kind.CLONE;
                            case CREATE -> PlannedVm.Operation.Kind.CREATE;
                            case MIGRATE -> PlannedVm.Operation.Kind.SEND;
                            case RESTORE -> PlannedVm.Operation.Kind.RESTORE;
                        },
                        operation.snapshotId(),
                        operation.sourceId(),
                        operation.targetId(),
                        operation.targetId() == null ? List.of() : disks(handle, operation.targetId(), nodeId),
                        source(handle, vm));
    }

    private static VmBackupJob.@Nullable Source source(Handle handle, Vm vm) {
        VmRestore restore = vm.restore();
        return restore == null
                ? null
                : new VmBackupJob.Source(
                        restore.from().backupId(),
                        restore.from().repository(),
                        restore.from().sha256(),
                        restore.from().sourcesOf(Disks.attached(handle, vm.id()), restore.origin() == null));
    }

    private static PlannedVm.DesiredState desired(Vm vm) {
        // A VM that left this node after the restored backup must not start here a second time.
        if (vm.restore() != null || VmAbsence.isAway(vm.reasonCode())) {
            return PlannedVm.DesiredState.STOPPED;
        }
        return switch (vm.status()) {
            case DELETING, DELETED -> PlannedVm.DesiredState.DELETED;
            // Until the next start is placed, anything left of the previous run must stop.
            case CREATING, STOPPED, SCHEDULING -> PlannedVm.DesiredState.STOPPED;
            case STARTING, RUNNING, PAUSED, STOPPING, ERROR ->
                switch (vm.desired()) {
                    case RUNNING -> PlannedVm.DesiredState.RUNNING;
                    case PAUSED -> PlannedVm.DesiredState.PAUSED;
                    case STOPPED -> PlannedVm.DesiredState.STOPPED;
                };
        };
    }

    private static WorkloadSpec spec(Vm vm, String arch, List<WorkloadSpec.Joined> joined, List<DataDisk> disks) {
        ObjectNode document = (ObjectNode) Json.toTree(spec(vm, arch, joined, disks, ""));
        document.remove("spec_hash");
        return spec(vm, arch, joined, disks, Digests.ofJson(document));
    }

    private static WorkloadSpec spec(
            Vm vm, String arch, List<WorkloadSpec.Joined> joined, List<DataDisk> disks, String hash) {
        VmDefinition definition = vm.definition();
        VmLocation place = Objects.requireNonNull(vm.place());
        String resolver = Subnet.of(Ipv6Prefix.parse(place.overlayIpv6())).resolver();
        return new WorkloadSpec(
                "v1",
                "",
                "",
                "",
                definition.name(),
                vm.id(),
                "",
                null,
                "",
                "",
                hash,
                image(definition.image(), arch),
                new WorkloadSpec.Process(definition.command(), null, Map.of(), null, List.of()),
                resources(definition.resources(), disks),
                new WorkloadSpec.Network(
                        place.overlayIpv6(),
                        GATEWAY,
                        MTU,
                        List.of(resolver),
                        List.of(DOMAIN + "." + Zone.NAME),
                        List.of(),
                        joined),
                null,
                null,
                List.of(),
                // A VM that shuts down stays off. A failed start is retried for a while.
                new WorkloadSpec.Lifecycle("TERM", VmDecider.STOP_GRACE_SECONDS, "never", 0, 2),
                new WorkloadSpec.Boot(
                        place.driver(),
                        null,
                        "snapshot",
                        definition.image().firmware(),
                        definition.image().sshKeys(),
                        vm.nested(),
                        guest(vm.guest(), arch)));
    }

    private static @Nullable GuestSetup guest(VmGuest guest, String arch) {
        VmGuest.Iso iso = guest.iso();
        return guest.equals(VmGuest.NONE)
                ? null
                : new GuestSetup(
                        guest.userData().id(),
                        guest.userData().revision(),
                        iso == null ? null : image(iso.image(), arch));
    }

    private static WorkloadSpec.Image image(VmImage image, String arch) {
        ImageReference reference = ImageReference.parse(image.ref());
        String digest = image.digestFor(arch);
        return new WorkloadSpec.Image(
                image.ref(),
                reference.host() + "/" + reference.path(),
                digest.equals(image.digest()) ? null : image.digest(),
                digest,
                "linux",
                arch);
    }

    private static WorkloadSpec.Resources resources(Resources resources, List<DataDisk> disks) {
        int cpu = Math.toIntExact(resources.cpuMillis());
        return new WorkloadSpec.Resources(
                cpu,
                resources.memoryBytes(),
                resources.diskBytes(),
                Math.max(1, Math.ceilDiv(cpu, 1000)),
                Math.clamp(cpu / 10, 1, 10_000),
                disks);
    }
}
