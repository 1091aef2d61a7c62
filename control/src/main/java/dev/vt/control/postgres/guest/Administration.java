package dev.vt.control.postgres.guest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.exec.InstanceCommands;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.postgres.database.DatabaseSettings;
import dev.vt.kernel.Json;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the tasks of {@code administration.sh} in one instance. They fail like those of {@link PostgresInstance}. Thread-safe; calls block. */
public record Administration(PostgresInstance target) {
    private static final String SCRIPT =
            PostgresManifest.script("settings.sh") + PostgresManifest.script("administration.sh");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_OUTPUT = 1 << 20;
    private static final int MAX_DETAIL = 500;
    private static final String REVISION = "vt.settings_revision";
    private static final Pattern ASSIGNMENT = Pattern.compile("([\\w.]+) = '(\\P{Cc}{0,1000})'");

    /**
     * The state of a server's configuration.
     *
     * @param parameters those that vt manages
     * @param rejected why parameters were reverted
     */
    public record Configuration(
            Map<String, String> parameters,
            boolean allowCreateDatabase,
            List<String> pendingRestart,
            List<String> staleCollations,
            @Nullable String rejected) {}

    /** Returns why the instance's image cannot run the data on its volume. */
    public Optional<String> whyUnusable() throws IOException {
        return detail(run("", "unusable"), "unusable");
    }

    /** Provides the settings for the data directory that is created next. */
    public void stage(DatabaseSettings settings) throws IOException {
        if (!settings.equals(DatabaseSettings.NONE)) {
            run(request(settings), "stage_settings");
        }
    }

    /** Applies the settings unless the server has their revision, and reverts any with which it would not start. */
    public Configuration configure(DatabaseSettings settings) throws IOException {
        String output = run(request(settings), "settings", Integer.toString(settings.revision()));
        if (values(output, "revision", "\\d+").isEmpty()) {
            throw new IOException("the instance did not report its settings");
        }
        Map<String, String> parameters = new TreeMap<>();
        for (String line : values(output, "parameter", ".*")) {
            Matcher assignment = ASSIGNMENT.matcher(line);
            if (assignment.matches()) {
                parameters.put(
                        assignment.group(1).toLowerCase(Locale.ROOT),
                        assignment.group(2).replace("''", "'").replace("\\\\", "\\"));
            }
        }
        parameters.keySet().removeIf(name -> !DatabaseSettings.isManaged(name));
        return new Configuration(
                parameters,
                settings.revision() > 0
                        ? settings.allowCreateDatabase()
                        : !values(output, "create_database", "true").isEmpty(),
                values(output, "pending_restart", "[\\w.]{1,63}"),
                values(output, "stale_collation", "[\\p{L}\\w .\"@=-]{1,140}"),
                detail(output, "rejected").orElse(null));
    }

    /** Until a request has changed the settings, a {@code CREATEDB} that the superuser has granted remains. */
    public void grantPrivileges(DatabaseSettings settings) throws IOException {
        run(
                "",
                "privileges",
                settings.revision() == 0 ? "INHERIT" : settings.allowCreateDatabase() ? "CREATEDB" : "NOCREATEDB");
    }

    public DatabaseActivity activity() throws IOException {
        String output = run("", "activity");
        try {
            if (Json.parse(output) instanceof ObjectNode object) {
                return RequestReader.read(object, DatabaseActivity.class);
            }
            throw new IOException("the instance reported no statistics");
        } catch (IllegalArgumentException | ProblemException e) {
            throw new IOException("the instance reported invalid statistics", e);
        }
    }

    private static String request(DatabaseSettings settings) {
        Map<String, String> all = new TreeMap<>(settings.parameters());
        all.put(REVISION, Integer.toString(settings.revision()));
        StringBuilder text = new StringBuilder(settings.complete() ? DatabaseSettings.NAMES : REVISION).append('\n');
        all.forEach((name, value) ->
                text.append(name + " = '" + value.replace("\\", "\\\\").replace("'", "''") + "'\n"));
        return text.toString();
    }

    private static List<String> values(String output, String name, String pattern) {
        return output.lines()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .filter(value -> value.matches(pattern))
                .limit(2L * DatabaseSettings.MAX_PARAMETERS)
                .toList();
    }

    private static Optional<String> detail(String output, String name) {
        String text = String.join("; ", values(output, name, "\\P{Cc}+"));
        return text.isEmpty() ? Optional.empty() : Optional.of(text.substring(0, Math.min(text.length(), MAX_DETAIL)));
    }

    private String run(String input, String... task) throws IOException {
        List<String> argv = Stream.concat(Stream.of("sh", "-c", SCRIPT, "administration.sh"), Stream.of(task))
                .toList();
        InstanceCommands.Command command =
                new InstanceCommands.Command(argv, Map.of(), stdin -> stdin.write(input.getBytes(UTF_8)), TIMEOUT);
        try (InputStream output = target.commands()
                .start(target.instance().nodeId(), target.instance().id(), command, target.abandoned())) {
            return new String(output.readNBytes(MAX_OUTPUT), UTF_8);
        }
    }
}
