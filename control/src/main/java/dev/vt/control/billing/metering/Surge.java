package dev.vt.control.billing.metering;

import java.util.Collections;
import java.util.List;

/** Decides which instances of a process are charged, so that a rollout does not charge for both old and new. Pure. */
final class Surge {
    private Surge() {}

    /**
     * Returns how many instances are charged, starting with the oldest. The number grows only if one spec alone has more
     * instances.
     *
     * @param specs the spec hash of each instance
     */
    static long charged(List<String> specs, long chargedBefore) {
        long largest = specs.stream()
                .distinct()
                .mapToLong(spec -> Collections.frequency(specs, spec))
                .max()
                .orElse(0);
        return Math.clamp(chargedBefore, largest, specs.size());
    }
}
