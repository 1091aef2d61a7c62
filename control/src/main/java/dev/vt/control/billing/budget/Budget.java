package dev.vt.control.billing.budget;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.eventlog.Owner;
import org.jspecify.annotations.Nullable;

/** A monthly budget. */
record Budget(
        String orgId,

        @Doc("Absent for the budget of the whole org.") @Nullable
        String projectId,

        @Doc("The name of the org or project.") String name,
        String amount,
        String currency) {

    Owner owner() {
        return new Owner(orgId, projectId, null, null);
    }
}
