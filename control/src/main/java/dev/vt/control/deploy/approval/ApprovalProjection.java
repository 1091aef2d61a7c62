package dev.vt.control.deploy.approval;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code deploy_approvals}. */
final class ApprovalProjection extends ResourceProjection<ApprovalEvent> {
    ApprovalProjection() {
        super(DeployApproval.TYPE, ApprovalEvent.CODEC, 1);
    }

    @Override
    protected void project(ApprovalEvent event, Row row) {
        switch (event) {
            case ApprovalEvent.Created(var request) ->
                row.set("request", JsonColumns.text(request))
                        .set("status", JsonColumns.text(DeployApproval.Status.PENDING))
                        .insert();
            case ApprovalEvent.Decided(var status, var by, var reason, var deployId) ->
                row.set("status", JsonColumns.text(status))
                        .set("decided_by", JsonColumns.text(by))
                        .set("reason", reason)
                        .set("deploy_id", deployId)
                        .update();
            case ApprovalEvent.Expired() ->
                row.set("status", JsonColumns.text(DeployApproval.Status.EXPIRED))
                        .update();
        }
    }
}
