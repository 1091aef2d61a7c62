package dev.vt.control.cluster.config;

import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Registers the configuration. It must be registered before any feature whose projection reads the configuration. */
public final class ConfigFeature implements Feature {
    private final ConfigHandlers handlers;
    private final DefaultsReconciler defaults;

    /**
     * @param serverId this server's id
     * @param serverNames the names of all servers, by id
     * @param raft whether the log is in Raft mode
     */
    public ConfigFeature(
            ServerContext context,
            Clusters clusters,
            ConfigWatch watch,
            String serverId,
            Supplier<SortedMap<String, String>> serverNames,
            BooleanSupplier raft) {
        ConfigRevisions revisions = new ConfigRevisions(context.state());
        ConfigStatus status = new ConfigStatus(serverNames, revisions, watch, serverId);
        this.handlers = new ConfigHandlers(context.mutations(), clusters, revisions, watch, raft, status);
        this.defaults = new DefaultsReconciler(new ConfigEdits(context.state(), clusters), context.system());
    }

    @Override
    public String name() {
        return "config";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        ConfigEvent.registered(schemas);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(defaults);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new ConfigProjection());
    }
}
