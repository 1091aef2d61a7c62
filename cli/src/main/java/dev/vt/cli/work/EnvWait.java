package dev.vt.cli.work;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Waits until every process type of the environment has converged, or one of them has failed. */
public final class EnvWait {
    private final Session session;
    private List<Doc> processes = List.of();

    private EnvWait(Session session) {
        this.session = session;
    }

    /** Prints the receipt, after waiting if that was requested, and returns the exit code. */
    public static int finish(Session session, WaitOptions options, Receipt receipt) {
        if (!options.isWanted()) {
            receipt.print(session);
            return 0;
        }
        Waiting.Result result =
                follow(session, options, receipt.answer().at("receipt").number("event_id"));
        String but = switch (result.outcome()) {
            case SUCCEEDED -> "";
            case FAILED, ROLLED_BACK, SUPERSEDED -> ", but the rollout failed";
            case TIMEOUT, INTERRUPTED -> ", but the rollout has not finished; it continues";
        };
        return print(session, receipt.withSentence(receipt.sentence() + but), result);
    }

    /** After a failure, prints the last log lines to standard error. */
    static Waiting.Result follow(Session session, WaitOptions options, long afterEvent) {
        Instant deadline = session.shell().clock().instant().plus(options.limit());
        EnvWait wait = new EnvWait(session);
        Waiting.Result result = Waiting.follow(session, options, deadline, afterEvent, wait::look);
        if (result.outcome() == Outcome.FAILED) {
            FailureLogs.print(session, wait.processes, "");
        }
        return result;
    }

    /** Prints the receipt with the outcome, and returns the exit code. */
    static int print(Session session, Receipt receipt, Waiting.Result result) {
        boolean unfinished = result.outcome() == Outcome.TIMEOUT || result.outcome() == Outcome.INTERRUPTED;
        receipt.withNext(receipt.next().stream()
                        .filter(next -> unfinished || !next.label().equals("wait"))
                        .toList())
                .withOutcome(result.outcome(), result.reasons())
                .print(session);
        return result.outcome().exitCode();
    }

    private Waiting.Look look() {
        String env = session.target().envPath();
        processes = session.api().list(env + "/processes", "reading processes");
        List<Doc> open =
                processes.stream().filter(item -> !Processes.converged(item)).toList();
        List<Doc> instances = open.isEmpty() ? List.of() : session.api().list(env + "/instances", "reading instances");
        Map<String, String> lines = new LinkedHashMap<>();
        Processes.addProgress(processes, instances, lines);
        boolean failed = !open.isEmpty() && open.stream().allMatch(Processes::failed);
        return new Waiting.Look(
                open.isEmpty() ? Outcome.SUCCEEDED : failed ? Outcome.FAILED : null,
                open.stream()
                        .map(Processes::explanation)
                        .filter(reason -> !reason.isEmpty())
                        .toList(),
                lines,
                Map.of("processes", processes));
    }
}
