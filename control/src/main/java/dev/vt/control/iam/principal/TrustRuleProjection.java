package dev.vt.control.iam.principal;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code trust_rules}. */
final class TrustRuleProjection extends ResourceProjection<TrustRuleEvent> {
    TrustRuleProjection() {
        super(TrustRule.TYPE, TrustRuleEvent.CODEC, 1);
    }

    @Override
    protected void project(TrustRuleEvent event, Row row) {
        switch (event) {
            case TrustRuleEvent.Created(var principalId, var match) ->
                row.set("principal_id", principalId)
                        .set("match", JsonColumns.text(match))
                        .insert();
            case TrustRuleEvent.Deleted() -> row.delete();
        }
    }
}
