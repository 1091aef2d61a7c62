package dev.vt.control.compute.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.scale.ProcessLoad;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.fleet.edge.EdgePresence;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.StateReader;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the usage endpoints, and runs the sampler on its own thread. The sampler is not a reconciler, because it runs
 * on every server.
 */
public final class UsageFeature implements Feature {
    private static final Logger log = LoggerFactory.getLogger(UsageFeature.class);
    /** Equal to the heartbeat interval of nodes and edges. */
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private static final Duration SAVE_PERIOD = Duration.ofMinutes(2);
    private static final int MAX_SERIES = 20_000;

    private final UsageHistory history = new UsageHistory(MAX_SERIES);
    private final UsageSampler sampler;
    private final UsageHandlers handlers;
    private final Heartbeats heartbeats;
    private final EdgePresence edges;
    private final Clock clock;
    private final CurrentLoads loads;
    private volatile Supplier<List<RequestRates>> otherServers = List::of;

    public UsageFeature(
            Heartbeats heartbeats,
            EdgePresence edges,
            Envs envs,
            Instances instances,
            Nodes nodes,
            Vms vms,
            StateReader state,
            Clock clock) {
        this.sampler = new UsageSampler(history, () -> state.read(Vms::nodes));
        this.handlers = new UsageHandlers(history, envs, instances, nodes, vms, clock);
        this.heartbeats = heartbeats;
        this.edges = edges;
        this.clock = clock;
        this.loads = new CurrentLoads(this::heard, instances, state, clock);
    }

    @Override
    public String name() {
        return "usage_history";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    public ProcessLoad.Source loads() {
        return loads;
    }

    /** Returns the rates from the edges that are connected to this server, or empty if none reports any. */
    public Optional<RequestRates> localRates() {
        return RequestRates.ofEdges(edges.observed());
    }

    /**
     * Loads the saved history and samples until the result is closed.
     *
     * @param otherServers fetches the {@link #localRates} of the other servers, within a short timeout
     */
    public AutoCloseable start(Path dataDir, Supplier<List<RequestRates>> otherServers) {
        this.otherServers = otherServers;
        UsageFile file = new UsageFile(dataDir.resolve("usage-history.gz"));
        file.load(history, clock.instant());
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofVirtual().name("usage-sampler").factory());
        var _ = timer.scheduleWithFixedDelay(this::sample, PERIOD.toMillis(), PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        var _ = timer.scheduleWithFixedDelay(
                () -> file.save(history), SAVE_PERIOD.toMillis(), SAVE_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        return () -> {
            timer.close();
            file.save(history);
        };
    }

    private CurrentLoads.Heard heard() {
        List<RequestRates> rates = new ArrayList<>(otherServers.get());
        localRates().ifPresent(rates::add);
        Map<String, JsonNode> nodes = new HashMap<>();
        for (String nodeId : heartbeats.responsiveNodes()) {
            heartbeats.last(nodeId).ifPresent(last -> nodes.put(nodeId, last.observed()));
        }
        return new CurrentLoads.Heard(nodes, RequestRates.sum(rates).orElse(null));
    }

    private void sample() {
        try {
            CurrentLoads.Heard heard = loads.update();
            sampler.sample(clock.instant(), heard.nodes(), heard.rates());
        } catch (RuntimeException e) {
            log.error("cannot sample usage", e);
        }
    }
}
