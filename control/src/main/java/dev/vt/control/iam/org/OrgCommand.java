package dev.vt.control.iam.org;

import org.jspecify.annotations.Nullable;

/** The commands on an org. Names have already been validated. */
sealed interface OrgCommand {
    record Create(String name) implements OrgCommand {}

    /** Updates an org. A null field is left unchanged. */
    record Update(
            @Nullable String name,
            @Nullable String billingEmail,
            @Nullable Boolean developersMayExec) implements OrgCommand {}

    record Delete() implements OrgCommand {}
}
