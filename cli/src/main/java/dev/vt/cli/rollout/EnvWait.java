package dev.vt.cli.rollout;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Waits until every process type of the environment has converged, or one of them has failed. */
public final class EnvWait {
    private record Named(String processType) {}

    private final Session session;
    private final Predicate<String> awaited;
    private List<Doc> processes = List.of();

    private EnvWait(Session session, Predicate<String> awaited) {
        this.session = session;
        this.awaited = awaited;
    }

    /** Prints the receipt, after waiting if that was requested, and returns the exit code. */
    public static int finish(Session session, WaitOptions options, Receipt receipt) {
        return finish(session, options, _ -> true, receipt);
    }

    /** @param awaited selects the process types to wait for */
    public static int finish(Session session, WaitOptions options, Predicate<String> awaited, Receipt receipt) {
        if (!options.isRequested()) {
            receipt.print(session);
            return 0;
        }
        Waiter.Result result =
                follow(session, options, receipt.response().at("receipt").number("event_id"), awaited);
        String but = switch (result.outcome()) {
            case SUCCEEDED -> "";
            case FAILED, ROLLED_BACK, SUPERSEDED -> ", but the rollout failed";
            case TIMEOUT, INTERRUPTED -> ", but the rollout has not finished; it continues";
        };
        return print(session, receipt.withSentence(receipt.sentence() + but), result);
    }

    /** After a failure, prints the last log lines to standard error. */
    public static Waiter.Result follow(Session session, FollowOptions options, long afterEvent) {
        return follow(session, options, afterEvent, _ -> true);
    }

    private static Waiter.Result follow(
            Session session, FollowOptions options, long afterEvent, Predicate<String> awaited) {
        Instant deadline = session.shell().clock().instant().plus(options.limit());
        EnvWait wait = new EnvWait(session, awaited);
        Waiter.Result result = Waiter.follow(session, options, deadline, afterEvent, wait::observe);
        if (result.outcome() == Outcome.FAILED) {
            FailureLogs.print(session, wait.processes, "");
        }
        return result;
    }

    /** Prints the receipt with the outcome, and returns the exit code. */
    public static int print(Session session, Receipt receipt, Waiter.Result result) {
        boolean unfinished = result.outcome() == Outcome.TIMEOUT || result.outcome() == Outcome.INTERRUPTED;
        receipt.withNext(receipt.next().stream()
                        .filter(next -> unfinished || !List.of("wait", "cancel").contains(next.label()))
                        .toList())
                .withOutcome(result.outcome(), result.reasons())
                .print(session);
        return result.outcome().exitCode();
    }

    private Waiter.Observation observe() {
        String env = session.target().envPath();
        processes = session.api().list(env + "/processes", "reading processes");
        List<Doc> open = processes.stream()
                .filter(item -> !ProcessStatus.converged(item))
                .filter(item -> awaited.test(item.as(Named.class).processType()))
                .toList();
        List<Doc> instances = open.isEmpty() ? List.of() : session.api().list(env + "/instances", "reading instances");
        Map<String, String> lines = new LinkedHashMap<>();
        ProcessStatus.addProgress(processes, instances, lines);
        boolean failed = !open.isEmpty() && open.stream().allMatch(ProcessStatus::failed);
        return new Waiter.Observation(
                open.isEmpty() ? Outcome.SUCCEEDED : failed ? Outcome.FAILED : null,
                open.stream()
                        .map(ProcessStatus::explanation)
                        .filter(reason -> !reason.isEmpty())
                        .toList(),
                lines,
                Map.of("processes", processes));
    }
}
