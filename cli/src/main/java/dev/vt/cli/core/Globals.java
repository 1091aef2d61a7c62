package dev.vt.cli.core;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The global flags, which every command accepts. */
@SuppressWarnings("NullAway.Init")
public final class Globals {
    @Option(names = "--org", paramLabel = "NAME", description = "Organization name or ID")
    public @Nullable String org;

    @Option(names = "--project", paramLabel = "NAME", description = "Project name or ID")
    public @Nullable String project;

    @Option(names = "--app", paramLabel = "NAME", description = "App name or ID")
    public @Nullable String app;

    @Option(names = "--env", paramLabel = "NAME", description = "Environment name or ID")
    public @Nullable String env;

    @Option(names = "--context", paramLabel = "NAME", description = "Context to use; see vt context")
    public @Nullable String context;

    @Option(names = "--server", paramLabel = "URL", description = "API URL, or several separated by commas")
    public @Nullable String server;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "Output format: table, json or ids (default: table)",
            defaultValue = "table")
    public String format = "table";

    @Option(names = "--json", description = "Same as --format json")
    public boolean json;

    @Option(names = "--no-color", description = "Print no terminal escape sequences; progress appears line by line")
    public boolean noColor;

    @Option(names = "--no-input", description = "Fail instead of prompting")
    public boolean noInput;

    @Option(names = "--yes", description = "Skip confirmation prompts")
    public boolean yes;

    @Option(
            names = "--idempotency-key",
            paramLabel = "KEY",
            description = "Key that makes the command safe to retry: it takes effect only once")
    public @Nullable String idempotencyKey;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Read timeout of each API request (default: 30s)")
    public @Nullable String timeout;

    @Option(names = "--verbose", description = "Show where the org, project, app and environment were taken from")
    public boolean verbose;

    @Option(names = "--debug", description = "Log API requests to stderr, without headers or bodies")
    public boolean debug;

    /** @throws CliException if a flag has an invalid value */
    void check() {
        if (!List.of("table", "json", "ids").contains(format)) {
            throw new CliException(CliError.usage(
                    "invalid_argument", "unknown output format '" + format + "'", "use --format table, json or ids"));
        }
        if (idempotencyKey != null && !idempotencyKey.matches("[A-Za-z0-9._:-]{8,120}")) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "--idempotency-key must be 8 to 120 characters from A-Z a-z 0-9 . _ : -",
                    "use a UUID, for example"));
        }
    }

    /** Returns the value of {@code --org}, {@code --project}, {@code --app} or {@code --env}. */
    @Nullable
    String target(String field) {
        return switch (field) {
            case "org" -> org;
            case "project" -> project;
            case "app" -> app;
            default -> env;
        };
    }

    public boolean isJson() {
        return json || "json".equals(format);
    }

    public boolean isIds() {
        return !json && "ids".equals(format);
    }
}
