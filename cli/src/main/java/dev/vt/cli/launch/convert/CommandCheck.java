package dev.vt.cli.launch.convert;

import dev.vt.images.ImageHealthCheck;
import java.util.List;
import java.util.Optional;

/** Writes a health check in Docker's terms as a command check of the manifest. */
public final class CommandCheck {
    /** Docker's default for both the interval and the time limit. */
    private static final int DEFAULT_SECONDS = 30;

    static final int MAX_SECONDS = 86_400;
    static final int MAX_RETRIES = 10_000;

    private static final int MAX_WORDS = 64;

    private CommandCheck() {}

    /** Returns why the command cannot be written to the manifest. */
    public static Optional<String> obstacle(List<String> command) {
        if (Credentials.inCommand(command)) {
            return Optional.of(new Withheld.Credential("").reason());
        }
        return formObstacle(command);
    }

    static Optional<String> formObstacle(List<String> command) {
        return command.size() > MAX_WORDS || command.contains("")
                ? Optional.of("it has an empty word or more than " + MAX_WORDS + " words")
                : Optional.empty();
    }

    /** Returns the table {@code health} of a process, after a blank line. */
    public static String render(String process, ImageHealthCheck check, Optional<String> port) {
        TomlTable health = new TomlTable();
        write(health, check, port);
        return health.render("[processes." + process + ".health]");
    }

    /** @param port the name or number of the process's first port */
    static void write(TomlTable health, ImageHealthCheck check, Optional<?> port) {
        int interval = given(check.intervalSeconds(), MAX_SECONDS).orElse(DEFAULT_SECONDS);
        int timeout = given(check.timeoutSeconds(), MAX_SECONDS).orElse(DEFAULT_SECONDS);
        health.set("type", "command")
                .set("command", check.command())
                // The images of databases first start a server without TCP, on which their usual checks already pass.
                .set("port", port)
                .set("interval_seconds", interval)
                .set("timeout_seconds", timeout)
                .set("grace_period_seconds", given(check.startPeriodSeconds(), MAX_SECONDS))
                .set("failure_threshold", given(check.retries(), MAX_RETRIES));
    }

    /** Returns the time after which Docker calls a container unhealthy that never passes its check. */
    static long startupSeconds(ImageHealthCheck check) {
        return check.startPeriodSeconds()
                + (long) given(check.retries(), MAX_RETRIES).orElse(3)
                        * given(check.intervalSeconds(), MAX_SECONDS).orElse(DEFAULT_SECONDS)
                + given(check.timeoutSeconds(), MAX_SECONDS).orElse(DEFAULT_SECONDS);
    }

    private static Optional<Integer> given(int value, int max) {
        return value == 0 ? Optional.empty() : Optional.of(Math.min(value, max));
    }
}
