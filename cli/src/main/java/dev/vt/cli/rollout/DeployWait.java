package dev.vt.cli.rollout;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.task.ReleaseOutput;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Waits for a deploy or rollback to finish, and for the automatic rollback that may follow a failure. */
public final class DeployWait {
    private final Session session;
    private final String deployId;
    private Doc deploy = Doc.NULL;
    private List<Doc> processes = List.of();

    private DeployWait(Session session, String deployId) {
        this.session = session;
        this.deployId = deployId;
    }

    /**
     * Prints the receipt, after waiting if that was requested, and returns the exit code.
     *
     * @param receipt with the sentence for success
     * @param subject for example {@code deploy of shop v12 to prod}
     */
    public static int finish(Session session, WaitOptions options, Receipt receipt, String deployId, String subject) {
        // Until its release command has succeeded, a deploy has changed nothing.
        boolean gated = ReleaseOutput.hasCommand(receipt.response().get("resource")) && !options.noWait;
        if (!options.isRequested() && !gated) {
            boolean unchanged = receipt.response().str("receipt.status").equals("unchanged");
            (unchanged ? receipt : receipt.withSentence("started the " + subject))
                    .withUrls(RouteUrls.read(session))
                    .print(session);
            return 0;
        }
        Waiter.Result result = follow(
                session, options, deployId, receipt.response().at("receipt").number("event_id"));
        Receipt done = switch (result.outcome()) {
            case SUCCEEDED -> receipt.withUrls(RouteUrls.read(session));
            case FAILED ->
                receipt.withSentence("the " + subject + " failed")
                        .withNext(ReleaseOutput.nextAfterFailure(
                                        session, receipt.response().get("resource"))
                                .orElseGet(() -> afterFailure(session, receipt)));
            case ROLLED_BACK ->
                receipt.withSentence("the " + subject + " failed; the previous release runs again")
                        .withNext(without(afterFailure(session, receipt), "rollback"));
            case SUPERSEDED ->
                receipt.withSentence("the " + subject + " was replaced by a newer deploy")
                        .withNext(without(receipt.next(), "rollback"));
            case TIMEOUT, INTERRUPTED -> receipt.withSentence("the " + subject + " has not finished; it continues");
        };
        return EnvWait.print(session, done, result);
    }

    /** After a failure, prints the last log lines to standard error. */
    public static Waiter.Result follow(Session session, FollowOptions options, String deployId, long afterEvent) {
        Instant deadline = session.shell().clock().instant().plus(options.limit());
        DeployWait wait = new DeployWait(session, deployId);
        ReleaseOutput release = new ReleaseOutput(session, deadline, options.progress.equals("json"));
        Waiter.Result result = Waiter.follow(session, options, deadline, afterEvent, () -> {
            Waiter.Observation observation = wait.observe();
            return release.showOnce(wait.deploy) ? wait.observe() : observation;
        });
        if (result.outcome() != Outcome.FAILED || ReleaseOutput.commandFailed(wait.deploy)) {
            return result;
        }
        FailureLogs.print(session, wait.processes, wait.deploy.str("release_id"));
        try {
            return wait.followRollback(options, deadline, result);
        } catch (CliException unreadable) {
            // Report the failure even if the state of the rollback cannot be read.
            return result;
        }
    }

    private Waiter.Result followRollback(FollowOptions options, Instant deadline, Waiter.Result failure) {
        Optional<String> id = AutomaticRollback.after(session, deploy).map(rollback -> rollback.str("id"));
        if (id.isEmpty()) {
            return failure;
        }
        Outcome outcome = Waiter.follow(session, options, deadline, 0, new DeployWait(session, id.get())::observe)
                .outcome();
        String state = switch (outcome) {
            case SUCCEEDED -> "succeeded";
            case FAILED, ROLLED_BACK -> "failed too";
            case SUPERSEDED -> "was superseded";
            case TIMEOUT, INTERRUPTED -> "has not finished";
        };
        return new Waiter.Result(
                outcome == Outcome.SUCCEEDED ? Outcome.ROLLED_BACK : Outcome.FAILED,
                Stream.concat(failure.reasons().stream(), Stream.of("rollback " + id.get() + " " + state))
                        .toList());
    }

    private Waiter.Observation observe() {
        deploy = session.api().get(session.target().orgPath() + "/deploys/" + deployId, "reading deploy " + deployId);
        processes = session.api().list(session.target().envPath() + "/processes", "reading processes");
        Outcome outcome = switch (deploy.str("status")) {
            case "succeeded" -> Outcome.SUCCEEDED;
            case "failed" -> Outcome.FAILED;
            case "superseded" -> Outcome.SUPERSEDED;
            default -> null;
        };
        List<Doc> instances = outcome == Outcome.SUCCEEDED
                ? List.of()
                : session.api().list(session.target().envPath() + "/instances", "reading instances");
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("deploy", "deploy " + deployId + " " + deploy.str("status"));
        ProcessStatus.addProgress(
                processes,
                instances.stream()
                        .filter(instance ->
                                !"failed".equals(instance.str("status")) || deployId.equals(instance.str("deploy_id")))
                        .toList(),
                lines);
        return new Waiter.Observation(
                outcome,
                reasons(outcome == null),
                lines,
                Map.of("deploy", deploy.str("status"), "processes", processes));
    }

    /** Returns the deploy's own reason and, while it is in progress, what its processes are waiting for. */
    private List<String> reasons(boolean inProgress) {
        String code = deploy.str("message").isEmpty() ? deploy.str("reason_code") : deploy.str("message");
        Stream<String> pending = inProgress ? processes.stream().map(ProcessStatus::explanation) : Stream.empty();
        return Stream.concat(Stream.of(code, deploy.str("detail")), pending)
                .filter(reason -> !reason.isEmpty())
                .toList();
    }

    private static List<Receipt.Next> afterFailure(Session session, Receipt receipt) {
        String env = " --env " + session.target().env().str("name");
        List<Receipt.Next> next = new ArrayList<>();
        next.add(new Receipt.Next("logs", "vt logs" + env));
        next.add(new Receipt.Next("rollback", "vt rollback" + env));
        next.addAll(without(receipt.next(), "logs", "rollback"));
        return next;
    }

    private static List<Receipt.Next> without(List<Receipt.Next> commands, String... labels) {
        return commands.stream()
                .filter(command -> !List.of(labels).contains(command.label()))
                .toList();
    }
}
