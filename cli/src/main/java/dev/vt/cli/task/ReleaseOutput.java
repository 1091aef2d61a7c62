package dev.vt.cli.task;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Shows the output and the exit code of a deploy's release command on standard error. */
public final class ReleaseOutput {
    private final Session session;
    private final Instant deadline;
    private final boolean json;
    private boolean shown;

    /** @param json print JSON lines, to match {@code --progress json} */
    public ReleaseOutput(Session session, Instant deadline, boolean json) {
        this.session = session;
        this.deadline = deadline;
        this.json = json;
    }

    public static boolean hasCommand(Doc deploy) {
        return !deploy.str("release_task_id").isEmpty();
    }

    public static boolean commandFailed(Doc deploy) {
        return deploy.str("reason_code").equals("release_command_failed");
    }

    /** Returns the commands to suggest if a failed deploy failed in its release command, where there is nothing to roll back. */
    public static Optional<List<Receipt.Next>> nextAfterFailure(Session session, Doc deploy) {
        return Optional.of(deploy)
                .filter(ReleaseOutput::hasCommand)
                .map(known -> session.api()
                        .get(session.target().orgPath() + "/deploys/" + known.str("id"), "reading the deploy"))
                .filter(ReleaseOutput::commandFailed)
                .map(failed -> TaskCommands.next(failed.str("release_task_id")));
    }

    /**
     * Blocks until the command has finished, until the deadline, or until Ctrl-C, which does not cancel it.
     *
     * @return false if there was nothing to show, or it was shown before
     */
    public boolean showOnce(Doc deploy) {
        if (shown || !hasCommand(deploy) || deploy.str("status").equals("succeeded")) {
            return false;
        }
        shown = true;
        String id = deploy.str("release_task_id");
        TaskOutput output = new TaskOutput(session, id, session.err(), json);
        output.notice("-- release command: " + id);
        try {
            output.copy(true, deadline)
                    .ifPresent(result -> output.notice("-- release command " + TaskText.ending(result.task())));
        } catch (CliException unreadable) {
            // For example, a token that may deploy but not read logs. The deploy still reports the result.
            output.notice("-- cannot show its output: " + unreadable.error().message());
        }
        return !session.shell().interrupts().raised();
    }
}
