package dev.vt.control.iam.orgpolicy;

import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of an org's policy. Each has all rules. */
sealed interface OrgPolicyEvent {
    EventCodec<OrgPolicyEvent> CODEC = EventCodec.of(OrgPolicyEvent.class, "org_policy");

    @EventType("org_policy.created")
    record Created(OrgPolicy rules) implements OrgPolicyEvent {}

    @EventType("org_policy.updated")
    record Updated(OrgPolicy rules) implements OrgPolicyEvent {}
}
