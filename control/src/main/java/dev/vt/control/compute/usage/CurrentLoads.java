package dev.vt.control.compute.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.apps.scale.ProcessLoad;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.manifest.ProcessSpec;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Derives the load of processes from the latest heartbeats of edges and nodes. Thread-safe. */
final class CurrentLoads implements ProcessLoad.Source {
    /** The CPU that an instance uses to start is not load, and would make each new instance cause another. */
    private static final Duration WARM_UP = Duration.ofSeconds(15);
    /** All processes of one autoscaling round, and concurrent API requests, share one round of calls to the other servers. */
    private static final Duration MAX_AGE = Duration.ofMillis(1500);

    private final Supplier<Heard> fetch;
    private final Instances instances;
    private final StateReader state;
    private final Clock clock;

    private Instant updatedAt = Instant.MIN;
    private @Nullable RequestRates rates;
    private Map<SeriesKey, Counters> cpu = Map.of();
    private Set<SeriesKey> asleep = Set.of();

    /**
     * The latest heartbeats.
     *
     * @param nodes the observed state of each responsive node, by id
     * @param rates null if no edge reports rates
     */
    record Heard(Map<String, JsonNode> nodes, @Nullable RequestRates rates) {}

    CurrentLoads(Supplier<Heard> fetch, Instances instances, StateReader state, Clock clock) {
        this.fetch = fetch;
        this.instances = instances;
        this.state = state;
        this.clock = clock;
    }

    /** Fetches the heartbeats and returns them. CPU use is known from the second call on. */
    synchronized Heard update() {
        Heard heard = fetch.get();
        Map<SeriesKey, Counters> before = cpu;
        updatedAt = clock.instant();
        rates = heard.rates();
        cpu = new HashMap<>();
        asleep = new HashSet<>();
        heard.nodes()
                .forEach((nodeId, observed) -> UsageReports.read(observed, UsageReports.Node.class)
                        .ifPresent(node -> track(nodeId, node, before)));
        return heard;
    }

    private void track(String nodeId, UsageReports.Node node, Map<SeriesKey, Counters> before) {
        Long uptime = node.host() == null ? null : node.host().uptimeMs();
        for (UsageReports.Machine guest : node.instances()) {
            SeriesKey key = new SeriesKey(nodeId, guest.instanceId());
            if ("sleeping".equals(guest.phase())) {
                asleep.add(key);
            } else if (uptime != null && guest.hostCpuMs() instanceof Long used) {
                Counters previous = before.get(key);
                cpu.put(
                        key,
                        previous == null
                                ? Counters.first(uptime, used, updatedAt)
                                : previous.next(uptime, used, updatedAt));
            }
        }
    }

    @Override
    public synchronized ProcessLoad of(String envId, ProcessSpec process) {
        Instant now = clock.instant();
        if (now.isAfter(updatedAt.plus(MAX_AGE))) {
            update();
        }
        List<Instance> ready = instances.live(envId).stream()
                .filter(each -> each.taskId() == null
                        && each.processType().equals(process.name())
                        && each.status() == InstanceStatus.READY)
                .toList();
        if (ready.isEmpty()) {
            return new ProcessLoad(null, null, "no instance is ready");
        }
        List<String> gaps = new ArrayList<>();
        Double requests = process.scaling().targetRequests() == null ? null : requests(ready, gaps);
        Double cpuMillis = process.scaling().targetCpuPercent() == null ? null : cpuMillis(ready, now, gaps);
        return new ProcessLoad(requests, cpuMillis, gaps.isEmpty() ? null : String.join("; ", gaps));
    }

    private @Nullable Double requests(List<Instance> ready, List<String> gaps) {
        RequestRates known = rates;
        if (known == null || known.inFlightEdges().isEmpty()) {
            gaps.add("no edge reports requests in flight");
            return null;
        }
        if (!state.read(Edges::serving).stream().map(Edge::id).allMatch(known.inFlightEdges()::contains)) {
            gaps.add("an edge does not report its requests in flight");
        }
        return ready.stream()
                .mapToDouble(each -> known.inFlight().getOrDefault(each.id(), 0.0))
                .sum();
    }

    private @Nullable Double cpuMillis(List<Instance> ready, Instant now, List<String> gaps) {
        List<Double> measured =
                ready.stream().flatMap(each -> cpuMillis(each, now).stream()).toList();
        if (measured.size() < ready.size()) {
            gaps.add("an instance has just started, or its node does not report its CPU use");
        }
        return measured.stream().reduce(Double::sum).orElse(null);
    }

    private Optional<Double> cpuMillis(Instance instance, Instant now) {
        SeriesKey key = new SeriesKey(instance.nodeId(), instance.id());
        if (asleep.contains(key)) {
            return Optional.of(0.0);
        }
        return Optional.ofNullable(cpu.get(key))
                .filter(counters -> !counters.isStale(now)
                        && counters.changedAt().isAfter(instance.statusSince().plus(WARM_UP)))
                .map(Counters::cpuMillis);
    }
}
