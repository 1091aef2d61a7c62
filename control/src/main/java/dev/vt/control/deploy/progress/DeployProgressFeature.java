package dev.vt.control.deploy.progress;

import dev.vt.control.compute.placement.PlacementFeature;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.eventlog.Projection;
import java.util.List;

/** Registers the deploy controller and its view. */
public final class DeployProgressFeature implements Feature {
    private final DeployController controller;

    public DeployProgressFeature(ServerContext context, PlacementFeature placement) {
        this.controller = new DeployController(
                context.state(),
                placement.snapshots(),
                placement.statuses(),
                context.system(),
                context.clock(),
                placement::passedEventId);
    }

    @Override
    public String name() {
        return "deploy_progress";
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new DeployTargetProjection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(controller);
    }
}
