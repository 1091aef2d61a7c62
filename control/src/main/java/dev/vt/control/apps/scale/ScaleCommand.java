package dev.vt.control.apps.scale;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The commands that scale or restart an environment's processes. */
sealed interface ScaleCommand {
    /** @param desired the instance count by process type */
    record Scale(SortedMap<String, Integer> desired) implements ScaleCommand {
        public Scale {
            desired = new TreeMap<>(desired);
        }
    }

    /** @param processTypes the process types to restart; all if empty */
    record Restart(List<String> processTypes) implements ScaleCommand {
        public Restart {
            processTypes = List.copyOf(processTypes);
        }
    }
}
