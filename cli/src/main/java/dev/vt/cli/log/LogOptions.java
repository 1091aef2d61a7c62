package dev.vt.cli.log;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.StreamFollower;
import dev.vt.cli.core.Times;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The filter flags shared by {@code vt logs} and {@code vt vms logs}, and the code that reads the log. */
@SuppressWarnings("NullAway.Init")
public final class LogOptions {
    @Option(names = "--stream", paramLabel = "NAME", description = "Only this stream: stdout, stderr or system")
    private @Nullable String stream;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only lines since this RFC 3339 time, or a duration ago such as 10m")
    private @Nullable String since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Only lines until this RFC 3339 time, or a duration ago")
    private @Nullable String until;

    @Option(names = "--grep", paramLabel = "TEXT", description = "Only lines that contain this text")
    private @Nullable String grep;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Number of recent lines to show (default: 200)",
            defaultValue = "200")
    private int limit;

    @Option(names = "--timestamps", description = "Print the time of each line")
    private boolean timestamps;

    @Option(
            names = {"-f", "--follow"},
            description = "Follow new lines until Ctrl-C")
    private boolean follow;

    /**
     * @param base the API path of the log
     * @param more additional query parameters, as alternating names and values
     * @param tail follow the log even without {@code --follow}
     */
    public int run(Session session, String base, List<String> more, boolean tail) {
        List<String> query = new ArrayList<>(more);
        add(query, "stream", stream);
        add(query, "since", Times.absolute(session, since));
        add(query, "until", Times.absolute(session, until));
        add(query, "contains", grep);
        add(query, "tail_lines", Integer.toString(limit));
        if (tail || follow) {
            return StreamFollower.run(
                    session,
                    base + "/stream",
                    query,
                    "cursor",
                    List.of("tail_lines", "since"),
                    "following logs",
                    line -> print(session, line));
        }
        List<Doc> items = session.api()
                .get(ApiClient.path(base, query.toArray(String[]::new)), "reading logs")
                .list("items");
        if (session.globals().isJson()) {
            session.print("vt.log/v1", "items", items);
        } else {
            items.forEach(line -> session.out().println(LogLine.of(session, line, timestamps)));
        }
        return 0;
    }

    private void print(Session session, Doc line) {
        if (!List.of("log", "gap", "partial").contains(line.str("type"))) {
            return;
        }
        session.out()
                .println(session.globals().isJson() ? JsonWriter.line(line) : LogLine.of(session, line, timestamps));
    }

    static void add(List<String> query, String name, @Nullable String value) {
        if (value != null) {
            query.add(name);
            query.add(value);
        }
    }
}
