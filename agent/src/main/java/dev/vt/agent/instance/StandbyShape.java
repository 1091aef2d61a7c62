package dev.vt.agent.instance;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which VMs shall wait on a node before anybody needs them (RT37).
 *
 * @param count that wait at any time
 * @param kernelBundle by name; absent: the node's default
 * @param memoryBytes of the guest
 */
public record StandbyShape(int count, String driver, Optional<String> kernelBundle, int vcpus, long memoryBytes) {
    private static final Pattern MEMORY = Pattern.compile("([1-9][0-9]{0,6})(Mi|Gi)");
    private static final Set<String> KEYS = new TreeSet<>(Set.of("memory", "count", "vcpus", "driver", "kernel"));
    private static final int MOST = 64;
    private static final long MIN_MEMORY = 64L << 20;
    /** What has more starts no faster from a snapshot than by a boot, and so has none. */
    private static final long MAX_MEMORY = 1L << 30;

    /**
     * {@code memory=256Mi,count=2}, and if wanted {@code vcpus=1,driver=qemu,kernel=NAME}.
     *
     * @throws IllegalArgumentException with what is wrong, for people
     */
    public static StandbyShape parse(String text) {
        Map<String, String> values = new HashMap<>();
        for (String part : text.split(",", -1)) {
            int equals = part.indexOf('=');
            String key = equals < 0 ? part : part.substring(0, equals);
            if (!KEYS.contains(key) || equals < 0) {
                throw new IllegalArgumentException("wants KEY=VALUE,… with the keys " + String.join(", ", KEYS));
            }
            if (values.put(key, part.substring(equals + 1)) != null) {
                throw new IllegalArgumentException("names " + key + " twice");
            }
        }
        Matcher memory = MEMORY.matcher(values.getOrDefault("memory", ""));
        long bytes = memory.matches()
                ? Long.parseLong(memory.group(1)) << (memory.group(2).equals("Mi") ? 20 : 30)
                : 0;
        if (bytes < MIN_MEMORY || bytes > MAX_MEMORY) {
            throw new IllegalArgumentException("wants memory from 64Mi to 1Gi, such as memory=256Mi");
        }
        return new StandbyShape(
                number(values, "count"),
                values.getOrDefault("driver", "qemu"),
                Optional.ofNullable(values.get("kernel")),
                number(values, "vcpus"),
                bytes);
    }

    /** Whether an instance fits both. */
    public boolean isLike(StandbyShape other) {
        return driver.equals(other.driver)
                && kernelBundle.equals(other.kernelBundle)
                && vcpus == other.vcpus
                && memoryBytes == other.memoryBytes;
    }

    private static int number(Map<String, String> values, String key) {
        String text = values.getOrDefault(key, "1");
        if (!text.matches("[1-9][0-9]?") || Integer.parseInt(text) > MOST) {
            throw new IllegalArgumentException("wants " + key + " from 1 to " + MOST);
        }
        return Integer.parseInt(text);
    }
}
