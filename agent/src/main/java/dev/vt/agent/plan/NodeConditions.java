package dev.vt.agent.plan;

import java.util.Map;
import java.util.TreeMap;

/** The node's active problems, by name. Sent with every heartbeat. Thread-safe. */
public final class NodeConditions {
    private final Map<String, String> active = new TreeMap<>();

    public synchronized void set(String name, String detail) {
        active.put(name, detail);
    }

    public synchronized void clear(String name) {
        active.remove(name);
    }

    public synchronized Map<String, String> active() {
        return new TreeMap<>(active);
    }
}
