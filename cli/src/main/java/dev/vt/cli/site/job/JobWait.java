package dev.vt.cli.site.job;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of a command that queues a job. With {@code --wait}, the job's log goes to stderr and the exit code reports its outcome. */
public final class JobWait implements VtCommand.Checked {
    @Option(names = "--wait", description = "Follow the job until it has finished; the exit code reports the outcome")
    private boolean wait;

    @Option(
            names = "--wait-timeout",
            paramLabel = "DURATION",
            description = "Stop waiting after this long; the job continues (default: no limit)")
    private @Nullable String timeout;

    @Override
    public void check() {
        Duration _ = limit();
    }

    public boolean isRequested() {
        return wait;
    }

    /**
     * Waits if requested, and prints the receipt.
     *
     * @param response of the request that queued the job
     * @param activity for example {@code creating site shop}
     * @param done for example {@code created site shop}
     * @return the exit code
     * @throws CliException with the cause and the fix, if the job does not succeed
     */
    public int finish(Session session, Doc response, String activity, String done, Receipt.Next... next) {
        return finish(session, response, activity, job -> receipt(session, withResource(response, job), done, next));
    }

    /** Like the other {@code finish}, for a receipt that depends on the job that has succeeded. */
    public int finish(Session session, Doc response, String activity, Function<Doc, Receipt> succeeded) {
        String jobId = response.get("receipt").get("wait").str("id");
        if (wait) {
            succeeded
                    .apply(await(session, jobId, activity))
                    .withOutcome(Outcome.SUCCEEDED, List.of())
                    .print(session);
        } else {
            receipt(
                            session,
                            response,
                            "queued a job for " + activity,
                            new Receipt.Next("follow", "vt sites jobs logs " + jobId + " --follow"))
                    .print(session);
        }
        return 0;
    }

    /**
     * Follows a job, whether or not {@code --wait} was given, and returns it once it has succeeded.
     *
     * @throws CliException if it does not; the details of the error are the job
     */
    public Doc await(Session session, String jobId, String activity) {
        Doc job = follow(session, jobId);
        requireSuccess(job, activity);
        return job;
    }

    /** Follows a job and returns it once it has finished, whatever its status. */
    public Doc follow(Session session, String jobId) {
        Consumer<Doc> printer = session.globals().isJson() ? JobLog.json(session.err()) : JobLog.text(session.err());
        if (!new JobLog(session, jobId, printer).follow(limit())) {
            throw new CliException(CliError.of(
                    "timeout",
                    Outcome.TIMEOUT.exitCode(),
                    "wait_timeout",
                    "job " + jobId + " has not finished yet; it continues",
                    "vt sites jobs logs " + jobId + " --follow"));
        }
        return session.api().get(JobCli.path(session, jobId), "reading job " + jobId);
    }

    /** @throws CliException with the cause and the fix, unless the job has succeeded */
    public static void requireSuccess(Doc job, String activity) {
        if (!job.str("status").equals("succeeded")) {
            Doc error = job.get("error");
            String fix = error.get("fix").text().orElse("vt sites jobs describe " + job.str("id"));
            throw new CliException(
                    CliError.of("failed", Outcome.FAILED.exitCode(), error.str("code"), error.str("message"), fix)
                            .during(activity)
                            .withDetails(job));
        }
    }

    public static Receipt receipt(Session session, Doc response, String sentence, Receipt.Next... next) {
        return new Receipt(sentence, session.target().label(), response, session.idempotencyKey(), List.of(next));
    }

    /** Returns the response with a newer version of its resource. Another resource leaves the response as it is. */
    public static Doc withResource(Doc response, Doc newer) {
        if (!response.get("resource").str("id").equals(newer.str("id"))) {
            return response;
        }
        Map<String, @Nullable Object> members = new LinkedHashMap<>(response.members());
        members.put("resource", newer.value());
        return new Doc(members);
    }

    /** Returns null if there is no limit. */
    public @Nullable Duration limit() {
        return timeout == null ? null : Durations.parse("--wait-timeout", timeout);
    }
}
