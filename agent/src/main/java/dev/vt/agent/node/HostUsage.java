package dev.vt.agent.node;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resource use of the whole host, in the same terms as a guest reports its own.
 *
 * @param cpuMillisUsed the busy time of all CPUs since boot
 * @param memoryBytes the memory that is not available to new processes
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
record HostUsage(long uptimeMs, long cpuMillisUsed, long memoryBytes) {
    private static final Logger log = LoggerFactory.getLogger(HostUsage.class);
    /** {@code /proc/stat} counts in units of USER_HZ, which is 100 on amd64 and arm64. */
    private static final int MILLIS_PER_TICK = 10;

    /** Returns empty if {@code /proc} cannot be read, which must not prevent a heartbeat. */
    static Optional<HostUsage> read() {
        try {
            String uptime = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
            return Optional.of(new HostUsage(
                    Math.round(Double.parseDouble(uptime) * 1000),
                    busyMillis(Files.readAllLines(Path.of("/proc/stat")).getFirst()),
                    HostInventory.usedMemoryBytes()));
        } catch (IOException | UncheckedIOException | NumberFormatException e) {
            log.debug("cannot read the host's usage", e);
            return Optional.empty();
        }
    }

    /**
     * Adds user, nice, system, irq and softirq time. Guest time is already part of user time; stolen time is not used
     * by this host.
     *
     * @param line the first line of {@code /proc/stat}
     */
    static long busyMillis(String line) {
        long[] ticks = Arrays.stream(line.split(" +"))
                .skip(1)
                .mapToLong(Long::parseLong)
                .toArray();
        return (ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6]) * MILLIS_PER_TICK;
    }
}
