package dev.vt.control.iam.principal;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of a trust rule. */
sealed interface TrustRuleEvent {
    EventCodec<TrustRuleEvent> CODEC = EventCodec.of(TrustRuleEvent.class, "trust_rule");

    @EventType("trust_rule.created")
    record Created(@Schema.Id("sp") String principalId, TrustRule.Match match) implements TrustRuleEvent {}

    @EventType("trust_rule.deleted")
    record Deleted() implements TrustRuleEvent {}
}
