package dev.vt.control.iam.org;

import org.jspecify.annotations.Nullable;

/** The events of an org. */
sealed interface OrgEvent {
    record Created(String name) implements OrgEvent {}

    /** The org was updated. Null fields are unchanged; at least one field is set. */
    record Updated(
            @Nullable String name,
            @Nullable String billingEmail,
            @Nullable Boolean developersMayExec) implements OrgEvent {}

    record Deleted() implements OrgEvent {}
}
