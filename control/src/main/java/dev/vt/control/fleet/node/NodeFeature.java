package dev.vt.control.fleet.node;

import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Registers the endpoints, events, view and reconcilers of nodes. */
public final class NodeFeature implements Feature {
    private final NodeHandlers handlers;
    private final NodeMonitor monitor;
    private final KeyRotator keys;
    private final NodeAddresses addresses;
    private final List<OverviewSource> overview;

    /**
     * @param connected tests whether a node is connected to this server
     * @param elsewhere tests whether another server receives the node's heartbeats
     */
    public NodeFeature(
            Mutations mutations,
            StateReader state,
            Nodes nodes,
            Heartbeats heartbeats,
            NodeConditions conditions,
            NodeAddresses addresses,
            Predicate<String> connected,
            Predicate<String> elsewhere,
            List<NodeWorkloads> workloads,
            Supplier<DetectionSection> config,
            Supplier<NetworkSection> network,
            Clock clock) {
        this.handlers =
                new NodeHandlers(mutations, state, nodes, heartbeats, conditions, addresses, connected, workloads);
        this.addresses = addresses;
        this.monitor = new NodeMonitor(nodes, heartbeats, conditions, connected, elsewhere, config, clock);
        this.keys = new KeyRotator(nodes, heartbeats, network, clock);
        this.overview = new NodeOverview(nodes, heartbeats, conditions).sources();
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new NodeProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        NodeEvent.CODEC.register(schemas);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(monitor, keys, addresses);
    }
}
