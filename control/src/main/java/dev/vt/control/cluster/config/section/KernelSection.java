package dev.vt.control.cluster.config.section;

import dev.vt.api.node.NodePlan;

/**
 * The kernel and init of new guests.
 *
 * @param bundle the default kernel bundle
 * @param fallback the bundle that replaces the default if it fails; the same value as {@code bundle} disables
 *     rollback
 * @param rollbackBoots the number of boots within ten minutes after which the failure rate is evaluated
 * @param rollbackPercent the percentage of failed boots that triggers a rollback to the fallback
 */
public record KernelSection(
        @Key(words = OWN, form = NAME) String bundle,
        @Key(words = OWN, form = NAME) String fallback,
        @Key(value = 20, min = 1, max = 10000) int rollbackBoots,
        @Key(value = 10, min = 1, max = 100) int rollbackPercent) {
    /** Selects, on each node, the bundle that its agent was started with. */
    public static final String OWN = "own";

    static final String NAME = OWN + "|" + NodePlan.KERNEL_BUNDLE_NAME;
}
