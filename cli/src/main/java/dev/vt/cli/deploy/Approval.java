package dev.vt.cli.deploy;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import dev.vt.cli.rollout.DeployWait;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.cli.rollout.Waiter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request to deploy that needs a second person. */
record Approval(
        String id,
        String envId,
        Request request,
        Status status,
        @Nullable Person decidedBy,
        String reason,
        String deployId) {
    enum Status {
        PENDING,
        APPROVED,
        OVERRIDDEN,
        REJECTED,
        EXPIRED,
        UNKNOWN
    }

    record Person(String name) {}

    record Request(Person by, List<String> changes) {}

    private record Changed(Approval resource) {}

    static final ResourceType TYPE = ResourceType.inEnv(
                    "deploy-approval",
                    Column.of("ID", "id"),
                    Column.of("RELEASE", "request.deploy.release_id"),
                    Column.of("STATUS", "status"),
                    Column.of("REQUESTED BY", "request.by.name"),
                    Column.of("DECIDED BY", "decided_by.name"),
                    Column.time("CREATED", "created_at"))
            .unnamed();

    static Approval inResponse(Doc response) {
        return response.as(Changed.class).resource();
    }

    /** Requests the approval of a deploy. With {@code --wait}, waits for the decision and then for the rollout. */
    static int request(Session session, WaitOptions wait, Map<String, Object> deploy) {
        Doc response = session.api()
                .mutate(
                        "POST",
                        TYPE.collection().apply(session.target()),
                        deploy,
                        session.idempotencyKey() + ".approval",
                        "requesting approval");
        String id = inResponse(response).id();
        String approve = "vt deploys approvals approve " + id;
        Receipt receipt = new Receipt(
                "requested approval; the deploy starts when another admin approves it",
                session.target().label(),
                response,
                session.idempotencyKey(),
                List.of(new Receipt.Next("approve", approve)));
        if (!wait.isRequested()) {
            receipt.print(session);
            return 0;
        }
        session.note("Waiting for another admin to run: " + session.hint(approve));
        Waiter.Result decision =
                Waiter.poll(session, wait, () -> find(session, id).observation());
        if (decision.outcome() == Outcome.SUCCEEDED) {
            return find(session, id).follow(session, wait, response);
        }
        return EnvWait.print(
                session,
                decision.outcome() == Outcome.FAILED
                        ? receipt.withSentence("the deploy was not approved").withNext(List.of())
                        : receipt,
                decision);
    }

    static Approval find(Session session, String id) {
        return DescribeCommand.find(session, TYPE, id).as(Approval.class);
    }

    /** Reports the deploy that the decision started, and returns the exit code. */
    int follow(Session session, WaitOptions wait, Doc response) {
        String subject = "deploy (" + decision() + ")";
        Receipt receipt = new Receipt(
                "finished the " + subject, session.target().label(), response, session.idempotencyKey(), List.of());
        if (deployId.isEmpty()) {
            receipt.withSentence("the " + subject + " has nothing to change").print(session);
            return 0;
        }
        return DeployWait.finish(
                session,
                wait,
                receipt.withNext(List.of(new Receipt.Next("wait", "vt wait deploy " + deployId))),
                deployId,
                subject);
    }

    private String decision() {
        return status.name().toLowerCase(Locale.ROOT)
                + (decidedBy == null ? "" : " by " + decidedBy.name())
                + (reason.isEmpty() ? "" : ": " + reason);
    }

    private Waiter.Observation observation() {
        Outcome outcome = switch (status) {
            case PENDING, UNKNOWN -> null;
            case APPROVED, OVERRIDDEN -> Outcome.SUCCEEDED;
            case REJECTED, EXPIRED -> Outcome.FAILED;
        };
        return new Waiter.Observation(
                outcome,
                List.of(decision()),
                Map.of(id, "request " + decision()),
                Map.of("id", id, "status", status.name().toLowerCase(Locale.ROOT)));
    }
}
