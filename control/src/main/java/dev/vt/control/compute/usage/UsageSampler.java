package dev.vt.control.compute.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.compute.usage.UsageHistory.Sample;
import dev.vt.control.compute.usage.UsageReports.Machine;
import dev.vt.kernel.Ids;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the latest heartbeats to samples and adds them to the history. Used by one thread. */
final class UsageSampler {
    private final UsageHistory history;
    /** The counters of the previous round. Machines that are no longer reported drop out with each round. */
    private Map<SeriesKey, Counters> counters = new HashMap<>();

    UsageSampler(UsageHistory history) {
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

        Round(Instant now, @Nullable RequestRates rates) {
            this.now = now;
            this.rates = rates;
        }

        void addNode(String nodeId, UsageReports.Node node) {
            double total = 0;
            for (Machine guest : node.instances()) {
                String instanceId = guest.instanceId();
                if (instanceId != null && Ids.isValid("inst", instanceId) && guest.hasGuest()) {
                    double requests = rates == null ? 0 : rates.of(instanceId);
                    add(new SeriesKey(nodeId, instanceId), guest, requests);
                    total += requests;
                }
            }
            add(new SeriesKey(nodeId, null), node.host(), total);
        }

        private void add(SeriesKey key, @Nullable Machine machine, double requests) {
            Double cpu = null;
            Double memory = null;
            if (machine != null && track(key, machine) instanceof Counters current && !current.isStale(now)) {
                cpu = current.cpuMillis();
                memory = machine.memoryBytes() instanceof Long bytes && bytes >= 0
                        ? Double.valueOf(bytes.doubleValue())
                        : null;
            }
            history.add(key, now, new Sample(cpu, memory, rates == null ? null : requests));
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
