package dev.vt.agent.instance;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.agent.boot.BootOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The persisted state of one boot of an instance. Times are in milliseconds since the epoch.
 *
 * @param bootId unique for each boot
 * @param number 1 for the instance's first boot on this node
 * @param hostBootId the host's boot id, which distinguishes a VMM crash from a host reboot
 * @param beganMs when the agent started the boot; the origin of all marks
 * @param startedMs when the guest reported that the workload is running
 * @param readyMs since when the workload has been continuously ready
 * @param stopMs when the stop signal was or will be sent
 * @param restart whether the node initiated the current stop in order to boot again
 * @param outcome how the workload ended; known before the VM exits
 * @param marks milliseconds since {@code beganMs}, by boot phase
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
record BootRecord(
        String bootId,
        int number,
        String hostBootId,
        long beganMs,
        @Nullable Long startedMs,
        @Nullable Long readyMs,
        @Nullable Long stopMs,
        boolean restart,
        @Nullable SavedOutcome outcome,
        Map<String, Long> marks) {
    BootRecord {
        marks = Map.copyOf(marks);
    }

    /** The form of an {@link BootOutcome} in the state file. */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record SavedOutcome(
            @Nullable Integer code,
            @Nullable Integer signal,
            boolean oom,
            @Nullable String reason,
            String detail) {
        static SavedOutcome of(BootOutcome outcome) {
            return switch (outcome) {
                case BootOutcome.Exited e -> new SavedOutcome(e.code(), e.signal(), e.oom(), null, e.failedExec());
                case BootOutcome.PlatformFailure f -> new SavedOutcome(null, null, false, f.reason(), f.detail());
            };
        }

        BootOutcome toOutcome() {
            return reason != null
                    ? new BootOutcome.PlatformFailure(reason, detail)
                    : new BootOutcome.Exited(code == null ? 255 : code, signal, oom, detail);
        }
    }

    static BootRecord create(String bootId, int number, String hostBootId, long nowMs) {
        return new BootRecord(bootId, number, hostBootId, nowMs, null, null, null, false, null, Map.of("plan", 0L));
    }

    /**
     * Returns the outcome after the VM has exited. The guest's own report takes precedence, because in a container the
     * host also counts OOM kills that the guest survived.
     *
     * @param hostOom whether the host's OOM killer killed one of the VM's processes
     */
    BootOutcome end(boolean hostOom) {
        SavedOutcome reported = outcome;
        if (reported != null) {
            return reported.toOutcome();
        }
        return hostOom
                ? new BootOutcome.PlatformFailure("oom_killed", "host")
                : new BootOutcome.PlatformFailure("exited", "vmm_exited");
    }

    /** Returns how long the workload has been ready, or zero if it is not. */
    Duration readyFor(Instant now) {
        return readyMs == null ? Duration.ZERO : Duration.ofMillis(now.toEpochMilli() - readyMs);
    }

    /** Returns when the stop signal was or will be sent; {@code now} if no time is set. */
    Instant stopAt(Instant now) {
        return stopMs == null ? now : Instant.ofEpochMilli(stopMs);
    }

    /** Adds a mark, unless one with that name exists. */
    BootRecord marked(String name, long nowMs) {
        if (marks.containsKey(name)) {
            return this;
        }
        Map<String, Long> more = new TreeMap<>(marks);
        more.put(name, Math.max(0, nowMs - beganMs));
        return new BootRecord(bootId, number, hostBootId, beganMs, startedMs, readyMs, stopMs, restart, outcome, more);
    }

    BootRecord withMarks(Map<String, Long> added) {
        Map<String, Long> more = new TreeMap<>(marks);
        more.putAll(added);
        return new BootRecord(bootId, number, hostBootId, beganMs, startedMs, readyMs, stopMs, restart, outcome, more);
    }

    BootRecord started(long nowMs) {
        return new BootRecord(bootId, number, hostBootId, beganMs, nowMs, readyMs, stopMs, restart, outcome, marks);
    }

    BootRecord ready(@Nullable Long sinceMs) {
        return new BootRecord(bootId, number, hostBootId, beganMs, startedMs, sinceMs, stopMs, restart, outcome, marks);
    }

    BootRecord stopping(long atMs, boolean thenRestart) {
        return new BootRecord(
                bootId, number, hostBootId, beganMs, startedMs, readyMs, atMs, thenRestart, outcome, marks);
    }

    BootRecord withOutcome(BootOutcome known) {
        return new BootRecord(
                bootId,
                number,
                hostBootId,
                beganMs,
                startedMs,
                readyMs,
                stopMs,
                restart,
                SavedOutcome.of(known),
                marks);
    }
}
