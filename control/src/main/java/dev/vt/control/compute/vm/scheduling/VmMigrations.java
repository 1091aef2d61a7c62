package dev.vt.control.compute.vm.scheduling;

import dev.vt.api.proto.OpenTransfer;
import dev.vt.api.proto.ToNode;
import dev.vt.control.compute.vm.VmOperations;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.transport.machineapi.NodeLinks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks both nodes of each running migration to open a transfer stream to this server. The request is idempotent: a node
 * that is already transferring ignores it, and one whose relaying server failed starts again. Runs on its reconciler
 * thread only.
 */
public final class VmMigrations implements Reconciler {
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final VmOperations operations;
    private final NodeLinks links;

    public VmMigrations(VmOperations operations, NodeLinks links) {
        this.operations = operations;
        this.links = links;
    }

    @Override
    public String name() {
        return "vm-migrations";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(VmEvent.OPERATION_STARTED);
    }

    @Override
    public ReconcileReport reconcile() {
        List<VmOperations.View> migrations = operations.migrations();
        List<String> problems = new ArrayList<>();
        for (VmOperations.View migration : migrations) {
            ToNode ask = ToNode.newBuilder()
                    .setOpenTransfer(OpenTransfer.newBuilder()
                            .setOperationId(migration.row().id()))
                    .build();
            for (String nodeId : operations.parties(migration.row().id())) {
                if (!links.send(nodeId, ask)) {
                    problems.add(migration.row().id() + ": " + nodeId + " is not connected");
                }
            }
        }
        return new ReconcileReport(migrations.size(), 0, problems);
    }
}
