package dev.vt.agent.boot;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The size and number of the standby VMs that a node maintains.
 *
 * @param count the number of VMs
 * @param kernelBundle the bundle's name; if absent, the node's default
 * @param memoryBytes the guest's memory
 */
public record StandbyShape(int count, String driver, Optional<String> kernelBundle, int vcpus, long memoryBytes) {
    private static final Pattern MEMORY = Pattern.compile("([1-9][0-9]{0,6})(Mi|Gi)");
    private static final Set<String> KEYS = new TreeSet<>(Set.of("memory", "count", "vcpus", "driver", "kernel"));
    private static final int MAX_NUMBER = 64;
    private static final long MIN_MEMORY = 64L << 20;
    /** Larger VMs have no base snapshot, because restoring them is no faster than booting. */
    private static final long MAX_MEMORY = 1L << 30;

    /**
     * Parses {@code memory=256Mi,count=2}, optionally with {@code vcpus=1,driver=qemu,kernel=NAME}.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static StandbyShape parse(String text) {
        Map<String, String> values = new HashMap<>();
        for (String part : text.split(",", -1)) {
            int equals = part.indexOf('=');
            String key = equals < 0 ? part : part.substring(0, equals);
            if (!KEYS.contains(key) || equals < 0) {
                throw new IllegalArgumentException("must be KEY=VALUE,… with the keys " + String.join(", ", KEYS));
            }
            if (values.put(key, part.substring(equals + 1)) != null) {
                throw new IllegalArgumentException("sets " + key + " twice");
            }
        }
        Matcher memory = MEMORY.matcher(values.getOrDefault("memory", ""));
        long bytes = memory.matches()
                ? Long.parseLong(memory.group(1)) << (memory.group(2).equals("Mi") ? 20 : 30)
                : 0;
        if (bytes < MIN_MEMORY || bytes > MAX_MEMORY) {
            throw new IllegalArgumentException("requires memory from 64Mi to 1Gi, such as memory=256Mi");
        }
        return new StandbyShape(
                number(values, "count"),
                values.getOrDefault("driver", "qemu"),
                Optional.ofNullable(values.get("kernel")),
                number(values, "vcpus"),
                bytes);
    }

    /** Returns whether both shapes are equal except for the count. */
    public boolean isLike(StandbyShape other) {
        return driver.equals(other.driver)
                && kernelBundle.equals(other.kernelBundle)
                && vcpus == other.vcpus
                && memoryBytes == other.memoryBytes;
    }

    private static int number(Map<String, String> values, String key) {
        String text = values.getOrDefault(key, "1");
        if (!text.matches("[1-9][0-9]?") || Integer.parseInt(text) > MAX_NUMBER) {
            throw new IllegalArgumentException("requires " + key + " from 1 to " + MAX_NUMBER);
        }
        return Integer.parseInt(text);
    }
}
