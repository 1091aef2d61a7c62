package dev.vt.control.iam.principal;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import java.util.List;

/** Looks up the trust rules of service principals. Thread-safe. */
final class TrustRules extends ResourceQueries<TrustRule> {
    TrustRules(StateReader state) {
        super(state, TrustRule.TYPE);
    }

    List<TrustRule> of(Principal principal) {
        return select("principal_id = ? AND deleted_at IS NULL", principal.id());
    }

    void deleteAll(Draft draft, Principal principal) {
        for (TrustRule rule : of(principal)) {
            draft.expect(rule.key(), rule.row().resourceVersion())
                    .append(TrustRuleEvent.CODEC.encode(rule.key(), rule.owner(), new TrustRuleEvent.Deleted()));
        }
    }
}
