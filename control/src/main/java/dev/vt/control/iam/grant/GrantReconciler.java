package dev.vt.control.iam.grant;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Duration;
import java.util.List;

/** Deletes the grants whose resource or role was deleted. No event wakes it, so a holder can usually still see a deletion finish. */
record GrantReconciler(Grants grants, SystemMutations mutations) implements Reconciler {
    @Override
    public String name() {
        return "grants";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(5);
    }

    @Override
    public ReconcileReport reconcile() {
        List<Grant> obsolete = grants.obsolete();
        int deleted = 0;
        for (Grant grant : obsolete) {
            if (mutations.asSystem(name(), draft -> Grants.delete(draft, grant))
                    instanceof SystemMutations.Outcome.Applied) {
                deleted++;
            }
        }
        return ReconcileReport.of(obsolete.size(), deleted);
    }
}
