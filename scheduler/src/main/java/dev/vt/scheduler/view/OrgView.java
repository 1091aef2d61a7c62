package dev.vt.scheduler.view;

import java.util.Map;

/**
 * The quotas of an organization, by dimension. A dimension without a limit is unlimited.
 *
 * @param usage counts all instances that are not stopped, including overhead
 */
public record OrgView(String id, Map<String, Long> limits, Map<String, Long> usage) {
    public OrgView {
        limits = Map.copyOf(limits);
        usage = Map.copyOf(usage);
    }
}
