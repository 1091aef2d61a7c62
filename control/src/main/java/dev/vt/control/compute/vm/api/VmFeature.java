package dev.vt.control.compute.vm.api;

import dev.vt.control.apps.release.ReleaseImage;
import dev.vt.control.compute.placement.VmPlacements;
import dev.vt.control.compute.vm.VmOperationDeadlines;
import dev.vt.control.compute.vm.VmOperationProjection;
import dev.vt.control.compute.vm.VmOperations;
import dev.vt.control.compute.vm.VmProjection;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.guest.GuestSettings;
import dev.vt.control.compute.vm.guest.UserDataShredder;
import dev.vt.control.compute.vm.guest.UserDataVault;
import dev.vt.control.compute.vm.scheduling.VmCopies;
import dev.vt.control.compute.vm.scheduling.VmMigrations;
import dev.vt.control.compute.vm.scheduling.VmMoves;
import dev.vt.control.compute.vm.scheduling.VmPlacementChanges;
import dev.vt.control.compute.vm.scheduling.VmScheduler;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vmdisk.DiskSpace;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.History;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.transport.machineapi.NodeLinks;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Registers VMs, templates and disk operations. Must be registered before placement, which counts the resources that
 * VMs reserve.
 */
public final class VmFeature implements Feature {
    private final VmHandlers handlers;
    private final VmDiskHandlers disks;
    private final TemplateHandlers templates;
    private final VmScheduler scheduler;
    private final VmOperationDeadlines deadlines;
    private final VmMigrations migrations;
    private final UserDataVault userData;
    private final UserDataShredder shredder;
    private final List<OverviewSource> overview;

    /** @param images resolves an image reference on behalf of an operator */
    public VmFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Vms vms,
            VmOperations operations,
            VmPlacements placements,
            DiskSpace diskSpace,
            VmMoves moves,
            NodeLinks links,
            UserDataVault userData,
            Function<String, ReleaseImage> images,
            Clock clock) {
        VmCopies copies = new VmCopies(placements, diskSpace);
        VmPlacementChanges placing = new VmPlacementChanges(state, placements);
        this.handlers =
                new VmHandlers(mutations, state, vms, copies, placing, new GuestSettings(userData, images), images);
        this.userData = userData;
        this.shredder = new UserDataShredder(state, system, userData);
        this.disks = new VmDiskHandlers(mutations, state, vms, operations, copies, moves, placing);
        this.templates = new TemplateHandlers(mutations, state, vms, operations, copies);
        this.migrations = new VmMigrations(operations, links);
        this.deadlines = new VmOperationDeadlines(operations, system, clock);
        this.scheduler = new VmScheduler(vms, placements, system);
        this.overview = new VmOverview(state, vms, operations, clock).sources();
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public String name() {
        return "vm";
    }

    @Override
    public List<Endpoint> endpoints() {
        return Stream.of(handlers.endpoints(), disks.endpoints(), templates.endpoints())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public List<String> openApiFragments() {
        return List.of("vm", "vm_disk", "template");
    }

    @Override
    public List<History> histories() {
        return VmOperationProjection.HISTORIES;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new VmProjection(), new VmOperationProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        VmEvent.CODEC.register(schemas);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(scheduler, deadlines, migrations, shredder);
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(userData.sealedRecords());
    }
}
