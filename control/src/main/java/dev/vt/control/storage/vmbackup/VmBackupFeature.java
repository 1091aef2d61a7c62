package dev.vt.control.storage.vmbackup;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.compute.vm.VmRestores;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.function.Supplier;

/** Registers backups of VMs. */
public final class VmBackupFeature implements Feature {
    private final VmBackupHandlers handlers;
    private final VmBackupReconciler reconciler;
    private final List<OverviewSource> overview;

    public VmBackupFeature(
            ServerContext context,
            VmBackups backups,
            VmBackupAdapter adapter,
            Vms vms,
            VmRestores restores,
            Supplier<ClusterConfig> config,
            ServerMetrics metrics) {
        this.handlers = new VmBackupHandlers(context.mutations(), context.state(), backups, vms, restores);
        this.reconciler = new VmBackupReconciler(context, backups, adapter, vms, config, metrics);
        this.overview = List.of(OverviewSource.operations(
                "VM backups", Access.operator("vms:read"), () -> context.state().read(VmBackupQueries::running)));
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public String name() {
        return "vm_backup";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new VmBackupProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        VmBackupEvent.CODEC.register(schemas);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }
}
