package dev.vt.cli.site.tools;

import dev.vt.cli.core.Session;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt sites logs}. */
@Command(name = "logs", description = "Show the end of an environment's PHP error log, or of another log")
final class LogsCommand extends EnvCommand {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    @Option(
            names = "--log",
            paramLabel = "LOG",
            description = "php, access, error (nginx) or slow (PHP requests over 5 seconds) (default: php)")
    private String log = "php";

    @Option(
            names = {"-n", "--lines"},
            paramLabel = "N",
            description = "Number of lines (default: 100)")
    private int lines = 100;

    @Option(
            names = {"-f", "--follow"},
            description = "Print new lines until interrupted")
    private boolean follow;

    @Override
    protected int run(Session session) {
        SiteEnvRef env = env(session);
        String after = "";
        do {
            String path =
                    ApiClient.path(env.path() + "/logs", "log", log, "lines", Integer.toString(lines), "after", after);
            Doc page = session.api().get(path, "reading the " + log + " log of " + env.label());
            for (Doc line : page.list("lines")) {
                String text = line.text().orElse("");
                session.out()
                        .println(
                                session.globals().isJson()
                                        ? JsonWriter.line(
                                                Map.of("schema", "vt.site_log_line/v1", "log", log, "line", text))
                                        : Text.safe(text));
            }
            session.out().flush();
            after = Long.toString(page.number("offset"));
        } while (follow && !session.out().checkError() && session.pause(POLL_INTERVAL));
        return 0;
    }
}
