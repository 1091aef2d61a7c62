package dev.vt.scheduler;

import dev.vt.scheduler.view.GroupKey;

/**
 * The reason why a group differs from its desired state.
 *
 * @param reason a code from {@link dev.vt.scheduler.view.Reasons}
 * @param blocked whether progress requires intervention; users see this as {@code env.scheduling_blocked}
 * @param ready instances that count as ready, including old ones
 * @param matching instances with the current spec that have not failed
 */
public record Gap(GroupKey group, String reason, String detail, boolean blocked, int wanted, int ready, int matching) {}
