package dev.vt.cli.rollout;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Implements {@code --wait} for work that one resource tracks in its status, such as a backup or the start of a VM.
 *
 * @param subject names the resource in progress lines, for example {@code VM db}
 * @param path the API path of the resource
 * @param wanted the status that ends the wait successfully
 */
public record StatusWait(String subject, String path, String wanted) {
    private static final Set<String> FAILED = Set.of("failed", "error", "cancelled");

    /** Prints the receipt, after waiting if that was requested, and returns the exit code. */
    public int finish(Session session, WaitOptions options, Receipt receipt) {
        if (!options.isRequested()) {
            receipt.print(session);
            return 0;
        }
        Waiter.Result result = Waiter.poll(session, options, () -> observe(session));
        return switch (result.outcome()) {
            case SUCCEEDED ->
                EnvWait.print(
                        session,
                        receipt.withSentence(subject + (wanted.equals("succeeded") ? " " : " is ") + wanted),
                        result);
            case FAILED, ROLLED_BACK, SUPERSEDED ->
                EnvWait.print(session, receipt.withSentence(subject + " failed").withNext(List.of()), result);
            case TIMEOUT, INTERRUPTED -> EnvWait.print(session, receipt, result);
        };
    }

    private Waiter.Observation observe(Session session) {
        Doc item = session.api().get(path, "reading " + subject);
        String status = item.get("status").text().orElse(item.str("state"));
        boolean exited = wanted.equals("running") && status.equals("stopped");
        Outcome outcome =
                status.equals(wanted) ? Outcome.SUCCEEDED : FAILED.contains(status) || exited ? Outcome.FAILED : null;
        String obstacle = outcome == null ? item.str("detail") : "";
        return new Waiter.Observation(
                outcome,
                outcome == Outcome.SUCCEEDED ? List.of() : reasons(item, status),
                Map.of(subject, subject + " " + status + (obstacle.isEmpty() ? "" : ": " + obstacle)),
                Map.of("id", item.str("id"), "status", status));
    }

    /** Returns why a resource has its status, as far as the server reports that. */
    public static List<String> reasons(Doc item, String status) {
        return Stream.of(
                        status.equals("failed") ? "" : "the status is " + status,
                        item.str("reason_code"),
                        item.str("message"),
                        item.str("detail"))
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }
}
