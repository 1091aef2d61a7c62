package dev.vt.control.iam.orgpolicy;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code org_policies}. */
final class OrgPolicyProjection extends ResourceProjection<OrgPolicyEvent> {
    OrgPolicyProjection() {
        super(StoredPolicy.TYPE, OrgPolicyEvent.CODEC, 1);
    }

    @Override
    protected void project(OrgPolicyEvent event, Row row) {
        switch (event) {
            case OrgPolicyEvent.Created(var rules) ->
                row.set("rules", JsonColumns.text(rules)).insert();
            case OrgPolicyEvent.Updated(var rules) ->
                row.set("rules", JsonColumns.text(rules)).update();
        }
    }
}
