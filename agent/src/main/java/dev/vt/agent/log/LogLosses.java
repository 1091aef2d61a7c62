package dev.vt.agent.log;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the log lines lost since the agent started. Each loss also appears as a gap record. Thread-safe. */
public final class LogLosses {
    /** The stage at which lines were lost. */
    public enum Stage {
        /** The guest's ring buffer overflowed. */
        GUEST("ring"),
        /** The instance exceeded its rate limit. */
        AGENT("rate"),
        /** A client followed the log too slowly. */
        READER("slow_reader"),
        /** Retention deleted the lines before they were forwarded, or the collector rejected them. */
        FORWARDER("not_forwarded");

        private final String reason;

        Stage(String reason) {
            this.reason = reason;
        }

        String reason() {
            return reason;
        }
    }

    private final Map<Stage, LongAdder> counts = new ConcurrentSkipListMap<>();

    public void add(Stage stage, long lines) {
        counts.computeIfAbsent(stage, first -> new LongAdder()).add(lines);
    }

    /** Returns the counts by reason, for the heartbeat. */
    public ObjectNode observed() {
        ObjectNode out = Json.object();
        counts.forEach((stage, lines) -> out.put(stage.reason(), lines.sum()));
        return out;
    }
}
