package dev.vt.control.compute.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.compute.usage.UsageHistory.Sample;
import dev.vt.control.compute.usage.UsageReports.Machine;
import dev.vt.kernel.Ids;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Converts the latest heartbeats to samples and adds them to the history. Used by one thread. */
final class UsageSampler {
    private final UsageHistory history;
    private final Supplier<Map<String, String>> vmNodes;
    /** The counters of the previous round. Machines that are no longer reported drop out with each round. */
    private Map<SeriesKey, Counters> counters = new HashMap<>();

    /** @param vmNodes returns the node of each standalone VM, which alone may report on it */
    UsageSampler(UsageHistory history, Supplier<Map<String, String>> vmNodes) {
        this.vmNodes = vmNodes;
        this.history = history;
    }

    /**
     * @param nodes the observed state of each responsive node, by id
     * @param rates null if no edge reports rates
     */
    void sample(Instant now, Map<String, JsonNode> nodes, @Nullable RequestRates rates) {
        Round round = new Round(now, rates);
        nodes.forEach((nodeId, observed) ->
                UsageReports.read(observed, UsageReports.Node.class).ifPresent(node -> round.addNode(nodeId, node)));
        counters = round.next;
        history.expire(now);
    }

    private final class Round {
        private final Instant now;
        private final @Nullable RequestRates rates;
        private final Map<SeriesKey, Counters> next = new HashMap<>();
        private final Map<String, String> homes = vmNodes.get();

        Round(Instant now, @Nullable RequestRates rates) {
            this.now = now;
            this.rates = rates;
        }

        void addNode(String nodeId, UsageReports.Node node) {
            double total = 0;
            for (Machine guest : node.instances()) {
                if (guest.instanceId() instanceof String id && Ids.isValid("inst", id) && guest.hasGuest()) {
                    SeriesKey key = new SeriesKey(nodeId, id);
                    history.add(key, now, sample(key, guest, requestsTo(id)));
                    total += requestsTo(id);
                }
            }
            for (Machine vm : node.vms()) {
                if (vm.instanceId() instanceof String id && nodeId.equals(homes.get(id)) && vm.hasGuest()) {
                    history.add(
                            SeriesKey.ofVm(id),
                            now,
                            sample(new SeriesKey(nodeId, id), vm.orMeasuredBy(node.host()), requestsTo(id)));
                    total += requestsTo(id);
                }
            }
            SeriesKey own = new SeriesKey(nodeId, null);
            history.add(own, now, sample(own, node.host(), total));
        }

        private double requestsTo(String id) {
            return rates == null ? 0 : rates.of(id);
        }

        private Sample sample(SeriesKey key, @Nullable Machine machine, double requests) {
            Double cpu = null;
            Double memory = null;
            if (machine != null && track(key, machine) instanceof Counters current && !current.isStale(now)) {
                cpu = current.cpuMillis();
                memory = machine.memoryBytes() instanceof Long bytes && bytes >= 0
                        ? Double.valueOf(bytes.doubleValue())
                        : null;
            }
            return new Sample(cpu, memory, rates == null ? null : requests);
        }

        private @Nullable Counters track(SeriesKey key, Machine machine) {
            Long uptime = machine.uptimeMs();
            Long cpuUsed = machine.cpuMillisUsed();
            if (uptime == null || cpuUsed == null || uptime < 0 || cpuUsed < 0) {
                return null;
            }
            Counters previous = counters.get(key);
            Counters current =
                    previous == null ? Counters.first(uptime, cpuUsed, now) : previous.next(uptime, cpuUsed, now);
            next.put(key, current);
            return current;
        }
    }
}
