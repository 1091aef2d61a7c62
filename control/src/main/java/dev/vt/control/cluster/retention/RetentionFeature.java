package dev.vt.control.cluster.retention;

import dev.vt.control.cluster.config.section.RetentionSection;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.History;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.function.Supplier;

/** Registers retention. It must be registered after the features whose rows it removes. */
public final class RetentionFeature implements Feature {
    private final RetentionProjection projection;
    private final RetentionReconciler reconciler;

    public RetentionFeature(
            ServerContext context, Clusters clusters, Supplier<RetentionSection> config, List<History> histories) {
        this.projection = new RetentionProjection(histories);
        this.reconciler = new RetentionReconciler(context, clusters, config, histories);
    }

    @Override
    public String name() {
        return "retention";
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        RetentionEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(projection);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }
}
