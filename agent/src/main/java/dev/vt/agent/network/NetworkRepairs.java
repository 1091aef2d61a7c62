package dev.vt.agent.network;

import dev.vt.agent.plan.NodeConditions;
import dev.vt.runtime.host.HostCommand.CommandException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs repairs, and reports them as log lines, counters and node conditions. One thread repairs; any may read the counters. */
final class NetworkRepairs {
    static final String REPAIRED = "network_repaired";
    static final String FAILED = "network_repair_failed";
    /** Longer than the alert rule for node conditions waits. */
    static final Duration SHOWN_FOR = Duration.ofMinutes(15);

    private static final Logger log = LoggerFactory.getLogger(NetworkRepairs.class);
    private static final int MAX_NAMED = 2;

    /** The parts of the host's configuration that are repaired independently. */
    enum Part {
        PACKET_FILTER,
        ANTI_SPOOFING,
        IPTABLES,
        ROUTING,
        TRANSLATOR,
        VM_NETWORKS,
        GUEST_LINKS,
        SLEEP_ROUTES;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @FunctionalInterface
    interface Repair {
        /** Returns what it has restored; empty if nothing was damaged. */
        Collection<String> run() throws IOException;
    }

    private record Restored(Instant at, String summary) {}

    private final NodeConditions conditions;
    private final InstantSource clock;
    private final Map<Part, Restored> recent = new EnumMap<>(Part.class);
    private final Map<Part, String> failures = new EnumMap<>(Part.class);
    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    NetworkRepairs(NodeConditions conditions, InstantSource clock) {
        this.conditions = conditions;
        this.clock = clock;
        Arrays.stream(Part.values()).forEach(part -> counts.put(part.label(), 0L));
    }

    /** Returns whether the part is intact now. */
    boolean attempt(Part part, Repair repair) {
        try {
            Collection<String> restored = runWithOneRetry(repair);
            failures.remove(part);
            if (!restored.isEmpty()) {
                log.warn(
                        "restored network configuration after an outside change part={} restored={}",
                        part.label(),
                        restored);
                counts.merge(part.label(), 1L, Long::sum);
                recent.put(part, new Restored(clock.instant(), part.label() + " (" + abbreviate(restored) + ")"));
            }
        } catch (CommandException | IOException e) {
            String cause = part.label() + ": "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            if (!cause.equals(failures.put(part, cause))) {
                log.error("could not restore network configuration part={}", part.label(), e);
            }
        }
        publish();
        return !failures.containsKey(part);
    }

    /** A container's device can disappear during a repair, and the other program may not have finished. */
    private static Collection<String> runWithOneRetry(Repair repair) throws IOException {
        try {
            return repair.run();
        } catch (CommandException e) {
            log.debug("repair failed, retrying", e);
            return repair.run();
        }
    }

    private static String abbreviate(Collection<String> items) {
        String named = items.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
        return items.size() > MAX_NAMED ? named + " and " + (items.size() - MAX_NAMED) + " more" : named;
    }

    private void publish() {
        recent.values().removeIf(each -> !each.at().plus(SHOWN_FOR).isAfter(clock.instant()));
        recent.values().stream()
                .map(Restored::at)
                .max(Instant::compareTo)
                .ifPresentOrElse(
                        last -> conditions.set(
                                REPAIRED,
                                "another program changed the host's network, last repaired at "
                                        + last.truncatedTo(ChronoUnit.SECONDS) + ": "
                                        + recent.values().stream()
                                                .map(Restored::summary)
                                                .collect(Collectors.joining(", "))
                                        + "; to find it, run on the node: journalctl --since @"
                                        + last.minusSeconds(60).getEpochSecond()),
                        () -> conditions.clear(REPAIRED));
        if (failures.isEmpty()) {
            conditions.clear(FAILED);
        } else {
            conditions.set(
                    FAILED,
                    "guests may be unreachable or unfiltered: " + String.join("; ", failures.values())
                            + "; for details, run on the node: journalctl -u vt-agent");
        }
    }

    /** Returns the number of repairs by part. */
    Map<String, Long> counts() {
        return new TreeMap<>(counts);
    }
}
