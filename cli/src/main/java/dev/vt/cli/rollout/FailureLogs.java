package dev.vt.cli.rollout;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.log.LogLine;
import java.util.List;

/** Prints the last log lines of the instances that failed to start, without those of healthy instances. */
final class FailureLogs {
    private static final int LINES = 20;

    private record Named(String processType) {}

    private FailureLogs() {}

    /**
     * @param processes the processes at the time of the failure
     * @param releaseId the release whose logs to print if no process names a failed instance; empty to print nothing in
     *     that case
     */
    static void print(Session session, List<Doc> processes, String releaseId) {
        List<Doc> failed = processes.stream()
                .filter(process -> process.get("failure").isObject())
                .filter(process -> releaseId.isEmpty() || releaseId.equals(process.str("release_id")))
                .toList();
        for (Doc process : failed) {
            print(session, "instance_id", process.str("failure.instance_id"));
            session.err()
                    .println("-- to inspect or repair its files: "
                            + session.hint("vt ssh --rescue --process "
                                    + process.as(Named.class).processType()));
        }
        if (failed.isEmpty() && !releaseId.isEmpty()) {
            print(session, "release_id", releaseId);
        }
    }

    private static void print(Session session, String filter, String id) {
        String path =
                ApiClient.path(session.target().envPath() + "/logs", "tail_lines", Integer.toString(LINES), filter, id);
        try {
            List<Doc> lines = session.api().get(path, "reading logs").list("items");
            session.err().println(lines.isEmpty() ? "-- no log lines from " + id : "-- last log lines of " + id);
            lines.forEach(line -> session.err().println(LogLine.of(session, line, true)));
        } catch (CliException unreadable) {
            session.err().println("-- no logs: " + unreadable.error().message());
        }
    }
}
