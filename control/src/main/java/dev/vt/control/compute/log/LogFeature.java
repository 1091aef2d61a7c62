package dev.vt.control.compute.log;

import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.transport.machineapi.InstanceDirectory;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** Registers log reading. */
public final class LogFeature implements Feature {
    private final LogHandlers handlers;

    /**
     * @param envExists tests (org id, env id)
     * @param vmNodes returns the node of a VM by its id; an empty string if it has none yet
     * @param readAudit called before the logs of an environment are read; throws to refuse
     */
    public LogFeature(
            InstanceDirectory instances,
            LogQueries queries,
            BiPredicate<String, String> envExists,
            Function<String, Optional<String>> vmNodes,
            BiConsumer<Call, String> readAudit,
            Supplier<LimitsSection> limits,
            Clock clock) {
        this.handlers = new LogHandlers(instances, queries, envExists, vmNodes, readAudit, limits, clock);
    }

    @Override
    public String name() {
        return "log";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }
}
