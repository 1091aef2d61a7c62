package dev.vt.control.iam.quota;

import dev.vt.eventlog.Precondition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/**
 * The facade for quotas: builds quota preconditions for other resources, and reports limits and usage to the scheduler.
 */
public final class Quotas {
    /** An org's limits and usage by dimension. An unlimited dimension is absent from {@code limits}. */
    public record Status(Map<String, Long> limits, Map<String, Long> usage) {
        public Status {
            limits = Map.copyOf(limits);
            usage = Map.copyOf(usage);
        }
    }

    private Quotas() {}

    /** Returns a precondition that the org has quota for one more unit. */
    public static Precondition one(String orgId, Dimension dimension) {
        return more(orgId, Map.of(dimension, 1L));
    }

    /**
     * Returns a precondition that the org has quota for these additional amounts. Zero and negative amounts always
     * pass.
     */
    public static Precondition more(String orgId, Map<Dimension, Long> deltas) {
        Map<String, Long> out = new HashMap<>();
        deltas.forEach((dimension, delta) -> out.put(dimension.text(), delta));
        return new Precondition.Quota(orgId, out);
    }

    /**
     * Returns the total size of the parts that the org is not yet charged for.
     *
     * @param parts amounts by sharing key, such as layer sizes by digest
     */
    public static long uncounted(Handle handle, String orgId, Dimension dimension, Map<String, Long> parts) {
        if (parts.isEmpty()) {
            return 0;
        }
        Set<String> held = handle.createQuery("SELECT DISTINCT shared FROM quota_holdings"
                        + " WHERE org_id = :org AND dimension = :dimension AND shared IN (<parts>)")
                .bind("org", orgId)
                .bind("dimension", dimension.text())
                .bindList("parts", List.copyOf(parts.keySet()))
                .mapTo(String.class)
                .set();
        return parts.entrySet().stream()
                .filter(part -> !held.contains(part.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Returns the limits and usage of every org that has a limit. */
    public static Map<String, Status> limited(Handle handle) {
        Map<String, Map<String, Long>> limits = new HashMap<>();
        handle.createQuery("SELECT org_id, dimension, limit_value FROM quotas")
                .map((row, context) -> limits.computeIfAbsent(row.getString(1), org -> new HashMap<>())
                        .put(row.getString(2), row.getLong(3)))
                .list();
        Map<String, Status> out = new HashMap<>();
        limits.forEach((org, mine) -> out.put(org, new Status(mine, usage(handle, org))));
        return out;
    }

    static Status of(Handle handle, String orgId) {
        Map<String, Long> limits = new HashMap<>();
        handle.createQuery("SELECT dimension, limit_value FROM quotas WHERE org_id = :org")
                .bind("org", orgId)
                .map((row, context) -> limits.put(row.getString(1), row.getLong(2)))
                .list();
        return new Status(limits, usage(handle, orgId));
    }

    private static Map<String, Long> usage(Handle handle, String orgId) {
        Map<String, Long> out = new HashMap<>();
        handle.createQuery("SELECT dimension, used FROM quota_usage WHERE org_id = :org")
                .bind("org", orgId)
                .map((row, context) -> out.put(row.getString(1), row.getLong(2)))
                .list();
        return out;
    }
}
