package dev.vt.agent.log;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the log lines lost since the agent started. Each loss also appears as a gap record. Thread-safe. */
public final class LogLosses {
    /** The stage at which lines were lost. */
    public enum Where {
        /** The guest's ring buffer overflowed. */
        GUEST("ring"),
        /** The instance exceeded its rate limit. */
        AGENT("rate"),
        /** A client followed the log too slowly. */
        READER("slow_reader"),
        /** Retention deleted the lines before they were forwarded, or the collector rejected them. */
        FORWARDER("not_forwarded");

        private final String reason;

        Where(String reason) {
            this.reason = reason;
        }

        String reason() {
            return reason;
        }
    }

    private final Map<Where, LongAdder> counts = new ConcurrentSkipListMap<>();

    public void add(Where where, long lines) {
        counts.computeIfAbsent(where, first -> new LongAdder()).add(lines);
    }

    /** Returns the counts by reason, for the heartbeat. */
    public ObjectNode observed() {
        ObjectNode out = Json.object();
        counts.forEach((where, lines) -> out.put(where.reason(), lines.sum()));
        return out;
    }
}
