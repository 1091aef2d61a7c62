package dev.vt.control.apps.scale;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The scale and restart events. They belong to the environment aggregate. */
sealed interface ScaleEvent {
    /**
     * @param desired the instance count of each process type that changes
     * @param source {@code api} or {@code manifest}
     */
    record ScaleSet(SortedMap<String, Integer> desired, String source) implements ScaleEvent {
        public ScaleSet {
            desired = new TreeMap<>(desired);
        }
    }

    record RestartRequested(List<String> processTypes, String restartId) implements ScaleEvent {
        public RestartRequested {
            processTypes = List.copyOf(processTypes);
        }
    }
}
