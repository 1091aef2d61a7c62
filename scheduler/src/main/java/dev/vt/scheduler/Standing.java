package dev.vt.scheduler;

import dev.vt.scheduler.GroupPass.Missing;
import dev.vt.scheduler.view.BlockedView;
import dev.vt.scheduler.view.GroupView;
import org.jspecify.annotations.Nullable;

/**
 * How far a group, or its part in one region, is from its desired state after a pass.
 *
 * @param missing null if nothing is missing
 * @param ready instances that count as ready, including old ones
 * @param matching instances with the current spec that have not failed
 */
record Standing(@Nullable Missing missing, int ready, int matching) {
    /** Adds up two parts. Of their reasons, the first that requires intervention is kept. */
    Standing plus(Standing other) {
        boolean replace = other.missing != null && (missing == null || (other.missing.blocked() && !missing.blocked()));
        return new Standing(replace ? other.missing : missing, ready + other.ready, matching + other.matching);
    }

    /** Records the gap, and emits a notice only if the reason or the counts have changed. */
    void report(Pass pass, GroupView group) {
        int wanted = group.wanted();
        BlockedView before = group.blocked();
        if (missing == null) {
            if (before != null) {
                pass.notices.add(new Action.Unblock(group.key()));
            }
            return;
        }
        pass.gaps.add(
                new Gap(group.key(), missing.reason(), missing.detail(), missing.blocked(), wanted, ready, matching));
        if (missing.blocked()) {
            if (before == null
                    || !before.reason().equals(missing.reason())
                    || before.wanted() != wanted
                    || before.placed() != matching) {
                pass.notices.add(new Action.Block(group.key(), missing.reason(), missing.detail(), wanted, matching));
            }
        } else if (before != null) {
            pass.notices.add(new Action.Unblock(group.key()));
        }
    }
}
