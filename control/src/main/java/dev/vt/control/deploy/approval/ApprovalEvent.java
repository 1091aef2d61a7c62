package dev.vt.control.deploy.approval;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import org.jspecify.annotations.Nullable;

/** The events of a deploy approval. */
sealed interface ApprovalEvent {
    EventCodec<ApprovalEvent> CODEC = EventCodec.of(ApprovalEvent.class, "deploy_approval");

    @EventType("deploy_approval.created")
    record Created(DeployApproval.Request request) implements ApprovalEvent {}

    @EventType("deploy_approval.decided")
    record Decided(
            DeployApproval.Status status,
            DeployApproval.Person by,
            @Text(max = 500) @Nullable String reason,
            @Schema.Id("dep") @Nullable String deployId)
            implements ApprovalEvent {}

    @EventType("deploy_approval.expired")
    record Expired() implements ApprovalEvent {}
}
