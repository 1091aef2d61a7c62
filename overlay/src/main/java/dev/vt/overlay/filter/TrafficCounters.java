package dev.vt.overlay.filter;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names and interprets the nftables counters that measure each environment's external traffic. */
final class TrafficCounters {
    static final String SENT = "sent_";
    static final String RECEIVED = "received_";
    static final String FLOWS = "flows_";
    static final List<String> ALL = List.of(SENT, RECEIVED, FLOWS);

    private TrafficCounters() {}

    static boolean isMeter(String counter) {
        return ALL.stream().anyMatch(counter::startsWith);
    }

    /** @param values by counter name: bytes, or packets for the flow counters */
    static Map<String, Traffic> of(Map<String, Long> values) {
        Map<String, Traffic> out = new TreeMap<>();
        values.keySet().stream().filter(name -> name.startsWith(SENT)).forEach(name -> {
            String env = name.substring(SENT.length());
            out.put(
                    env,
                    new Traffic(
                            values.getOrDefault(name, 0L),
                            values.getOrDefault(RECEIVED + env, 0L),
                            values.getOrDefault(FLOWS + env, 0L)));
        });
        return out;
    }
}
