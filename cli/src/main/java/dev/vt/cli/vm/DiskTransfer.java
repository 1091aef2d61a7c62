package dev.vt.cli.vm;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Progress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An import or export on the server, with its progress on stderr. Closing it cancels one that is still running. */
final class DiskTransfer implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(5);

    record Failure(String reason, String detail, String hint) {}

    private record State(String id, @Nullable Failure failure) {}

    private final Session session;
    private final String path;
    private final String activity;
    private final Progress progress;
    private final Map<String, String> lines = new LinkedHashMap<>();
    private boolean ended;

    /** @param created the response that started the transfer */
    DiskTransfer(Session session, String collection, Doc created, String activity) {
        this.session = session;
        this.path = collection + "/" + created.as(State.class).id();
        this.activity = activity;
        this.progress = new Progress(session, session.globals().isJson() ? "none" : "auto");
    }

    String path() {
        return path;
    }

    /** Returns the state after a pause. */
    Doc poll() {
        if (!session.pause(POLL_INTERVAL)) {
            throw new CliException(CliError.interrupted().during(activity));
        }
        return checked(session.api().get(path, activity));
    }

    /** @throws CliException if the transfer has failed, or the user has interrupted the command */
    Doc checked(Doc state) {
        Failure failure = state.as(State.class).failure();
        if (failure != null) {
            ended = true;
            throw new CliException(CliError.of("failure", 1, failure.reason(), failure.detail(), failure.hint())
                    .during(activity));
        }
        if (session.shell().interrupts().raised()) {
            throw new CliException(CliError.interrupted().during(activity));
        }
        return state;
    }

    /** Shows one line per step. Without a terminal, that is a line per tenth. */
    void show(String step, long percent) {
        lines.replaceAll((earlier, _) -> earlier + " 100%");
        lines.put(step, step + " " + (session.shell().terminals().err() ? percent : percent / 10 * 10) + "%");
        progress.show(lines, Map.of());
    }

    /** Shows that the last step is complete. */
    void finishSteps() {
        lines.replaceAll((step, _) -> step + " 100%");
        progress.show(lines, Map.of());
    }

    void succeeded() {
        ended = true;
    }

    @Override
    public void close() {
        if (!ended) {
            cleanUp(session, path, "the transfer was not cancelled; it ends on its own");
        }
    }

    /** Deletes a temporary resource, also after Ctrl-C. A failure is only a warning. */
    static void cleanUp(Session session, String path, String warning) {
        try {
            Session.withoutRetries(session.shell().uninterrupted(), session.globals(), CANCEL_TIMEOUT)
                    .api()
                    .mutate("DELETE", path, null, session.shell().keys().get(), "cleaning up");
        } catch (CliException e) {
            session.err().println("warning: " + warning);
        }
    }
}
