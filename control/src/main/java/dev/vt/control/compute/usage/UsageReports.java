package dev.vt.control.compute.usage;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.json.RecordJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of heartbeats that describe usage. Every field is optional, because older agents and edges omit some. */
final class UsageReports {
    private static final Logger log = LoggerFactory.getLogger(UsageReports.class);

    record Node(
            @Nullable Machine host,

            @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.SKIP)
            List<Machine> instances,

            @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.SKIP)
            List<Machine> vms) {}

    /**
     * A host or the guest of an instance or standalone VM.
     *
     * @param cpuMillisUsed the total CPU time since boot
     * @param hostCpuMs the same for an instance as its host measures it, which is current in every heartbeat
     * @param hostMemoryBytes the resident memory of an instance's VMM
     */
    record Machine(
            @Nullable String instanceId,
            @Nullable String phase,
            @Nullable Long uptimeMs,
            @Nullable Long cpuMillisUsed,
            @Nullable Long hostCpuMs,
            @Nullable Long memoryBytes,
            @Nullable Long hostMemoryBytes) {
        private static final Set<String> PHASES_WITHOUT_GUEST =
                Set.of("allocated", "preparing", "sleeping", "backoff", "failed", "stopped");

        /** Returns the host's measurements if the guest reports none, as a VM that boots its own kernel does not. */
        Machine orMeasuredBy(@Nullable Machine host) {
            return uptimeMs != null || host == null
                    ? this
                    : new Machine(
                            instanceId, phase, host.uptimeMs, hostCpuMs, hostCpuMs, hostMemoryBytes, hostMemoryBytes);
        }

        /** An agent continues to report the last numbers of a guest that has exited. */
        boolean hasGuest() {
            return phase != null && !PHASES_WITHOUT_GUEST.contains(phase);
        }
    }

    /** Both maps are by instance id; instances without traffic are omitted */
    record Edge(
            @JsonSetter(contentNulls = Nulls.SKIP) @Nullable Map<String, Double> requestsPerSecond,
            @JsonSetter(contentNulls = Nulls.SKIP) @Nullable Map<String, Double> requestsInFlight) {}

    private UsageReports() {}

    /** Returns empty if the heartbeat is malformed, so that one machine cannot interrupt the sampling of the others. */
    static <T> Optional<T> read(JsonNode observed, Class<T> type) {
        try {
            return Optional.ofNullable(RecordJson.read(observed, type));
        } catch (IllegalArgumentException e) {
            log.debug("heartbeat has malformed usage", e);
            return Optional.empty();
        }
    }
}
