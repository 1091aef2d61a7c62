package dev.vt.control.deploy.approval;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.deploy.rollout.Proposal;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request to deploy, and the decision about it. */
record DeployApproval(
        @JsonUnwrapped AggregateRow row,
        Request request,
        Status status,
        @Nullable Person decidedBy,
        @Nullable String reason,

        @Doc("The deploy that the decision started.") @Nullable
        String deployId)
        implements Resource {
    enum Status {
        PENDING,
        APPROVED,
        OVERRIDDEN,
        REJECTED,
        EXPIRED
    }

    /** @param name a user's email address, or else the id */
    record Person(
            @Text(max = 64) String id, @Text(max = 254) String name) {}

    record Request(
            Proposal deploy, @Doc("The lines of the plan.") List<String> changes, Person by, Instant expiresAt) {}

    static final ResourceType<DeployApproval> TYPE = new ResourceType<>(
            "deploy_approval",
            "appr",
            Scope.ENV,
            AggregateTable.of(
                            "deploy_approvals",
                            "request text NOT NULL",
                            "status text COLLATE \"C\" NOT NULL",
                            "decided_by text",
                            "reason text",
                            "deploy_id text")
                    .indexedBy("status, env_id"),
            DeployApproval::of,
            DeployApproval.class);

    static DeployApproval of(ResultSet row) throws SQLException {
        return new DeployApproval(
                AggregateRow.of(row),
                JsonColumns.read(row, "request", Request.class),
                JsonColumns.constant(row, "status", Status.class),
                JsonColumns.readNullable(row, "decided_by", Person.class),
                row.getString("reason"),
                row.getString("deploy_id"));
    }

    @Override
    public String name() {
        return "for " + request.by().name();
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    /** Returns the status even if the expiry has not been recorded yet. */
    Status statusAt(Instant now) {
        return status == Status.PENDING && !now.isBefore(request.expiresAt()) ? Status.EXPIRED : status;
    }

    /**
     * Returns why the actor may not make this decision.
     *
     * @param admin whether the actor administers the environment
     */
    Optional<Problem> refusal(Status decision, Actor actor, boolean admin, Instant now) {
        boolean requester = actor.id().equals(request.by().id());
        boolean withdrawal = requester && decision == Status.REJECTED;
        if (requester && decision == Status.APPROVED) {
            return Optional.of(Problem.of(ErrorCode.FORBIDDEN, "you cannot approve your own deploy")
                    .withHint("ask another admin to run: vt deploys approvals approve " + id()));
        }
        if (!withdrawal && !(admin && actor.type().equals("user"))) {
            return Optional.of(
                    Problem.of(ErrorCode.FORBIDDEN, "only a user with the admin role can decide on a deploy"));
        }
        Status current = statusAt(now);
        return current == Status.PENDING || current == decision
                ? Optional.empty()
                : Optional.of(Problem.of(ErrorCode.INVALID_STATE, "the request is already " + JsonColumns.text(current))
                        .withHint("deploy again to create a new request"));
    }
}
