package dev.vt.control.iam.quota;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@code quota.set} event, which replaces the org's whole quota.
 *
 * @param limits the org's own limits, which override the tier's
 * @param note a free-text comment
 */
record QuotaEvent(
        Tier tier, Map<Dimension, Long> limits, @Nullable String note) {
    static final String SET = "quota.set";

    QuotaEvent {
        Map<Dimension, Long> ordered = new EnumMap<>(Dimension.class);
        ordered.putAll(limits);
        limits = Collections.unmodifiableMap(ordered);
    }
}
