package dev.vt.cli.site.job;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Text;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Prints the log of a job, and follows it. */
final class JobLog {
    private static final Duration RETRY = Duration.ofSeconds(2);

    /** How long a server may be unavailable, for example while it restarts. */
    private static final int MAX_RETRIES = 60;

    private final Session session;
    private final String path;
    private final Consumer<Doc> printer;
    private String cursor = "";

    JobLog(Session session, String jobId, Consumer<Doc> printer) {
        this.session = session;
        this.path = JobCli.path(session, jobId) + "/log";
        this.printer = printer;
    }

    /** Returns a printer of log entries as text. */
    static Consumer<Doc> text(PrintStream out) {
        return entry -> {
            String text = Text.safe(entry.str("text"));
            switch (entry.str("kind")) {
                case "task_started" -> out.println("==> " + text);
                case "task_finished" -> {
                    if (!entry.str("status").equals("ok")) {
                        out.println("    " + Text.safe(entry.str("status")));
                    }
                }
                default -> out.println("    " + text);
            }
        };
    }

    static Consumer<Doc> json(PrintStream out) {
        return entry -> out.println(JsonWriter.line(entry.value()));
    }

    /** Prints the entries that have been stored so far. */
    void print() {
        Doc page;
        do {
            page = next(false);
        } while (!page.flag("complete") && !page.list("entries").isEmpty());
    }

    /**
     * Prints entries until the job has finished.
     *
     * @param limit null to wait indefinitely
     * @return false if the limit was reached first
     */
    boolean follow(@Nullable Duration limit) {
        Clock clock = session.shell().clock();
        Instant deadline = limit == null ? Instant.MAX : clock.instant().plus(limit);
        int retries = 0;
        do {
            if (session.shell().interrupts().raised()) {
                throw new CliException(CliError.interrupted());
            }
            try {
                if (next(true).flag("complete")) {
                    return true;
                }
                retries = 0;
            } catch (CliException e) {
                if (!e.error().retryable() || ++retries > MAX_RETRIES) {
                    throw e;
                }
                if (retries == 1) {
                    session.err()
                            .println("waiting for the server: "
                                    + Text.safe(e.error().message()));
                }
                session.pause(RETRY);
            }
        } while (clock.instant().isBefore(deadline));
        return false;
    }

    private Doc next(boolean follow) {
        Doc page = session.api()
                .get(
                        ApiClient.path(path, "cursor", cursor, "follow", follow ? "true" : ""),
                        "reading the log of the job");
        page.list("entries").forEach(printer);
        cursor = page.str("cursor");
        return page;
    }
}
