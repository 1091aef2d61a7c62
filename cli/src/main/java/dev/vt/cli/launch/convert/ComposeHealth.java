package dev.vt.cli.launch.convert;

import dev.vt.images.ImageHealthCheck;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the {@code healthcheck} of a service to a command check. What it leaves out comes from the image's {@code HEALTHCHECK}. */
final class ComposeHealth {
    private static final ImageHealthCheck NOTHING = new ImageHealthCheck(List.of(), 0, 0, 0, 0);

    private static final long DEFAULT_STARTUP_SECONDS = 120;
    private static final long DEFAULT_PROGRESS_SECONDS = 600;

    private ComposeHealth() {}

    /** @param awaited whether another service waits for this one to be healthy */
    static void convert(
            Section service,
            @Nullable ImageHealthCheck ofImage,
            boolean awaited,
            ProcessDraft process,
            Substitutions secrets,
            Conversion out) {
        Section check = service.table("healthcheck");
        List<String> test = check.texts("test");
        if (check.keys().isEmpty() && ofImage == null
                || check.matching("disable", "true|false", "true or false").equals(Optional.of("true"))
                || test.equals(List.of("NONE"))) {
            check.useAll();
            return;
        }
        ImageHealthCheck inherited = Objects.requireNonNullElse(ofImage, NOTHING);
        String path = check.path("test");
        List<String> command = switch (check.peek("test")) {
            case null -> inherited.command();
            case List<?> words ->
                ImageHealthCheck.command(
                        words.stream().map(word -> secrets.text(path, word)).toList());
            case Object line -> ImageHealthCheck.command(List.of("CMD-SHELL", secrets.text(path, line)));
        };
        if (command.isEmpty() && check.peek("test") == null) {
            check.useAll();
            return;
        }
        if (command.isEmpty()) {
            throw SourceFile.invalid(path + " must be NONE, or CMD or CMD-SHELL with a command");
        }
        Optional<String> obstacle = CommandCheck.formObstacle(command)
                // Docker only marks a worker unhealthy that fails the check of its image's server; vt would stop it.
                .or(() -> Optional.of("it is the HEALTHCHECK of the image, and the service has its own command")
                        .filter(_ -> check.keys().isEmpty()
                                && !awaited
                                && (service.peek("command") != null || service.peek("entrypoint") != null)));
        if (obstacle.isPresent()) {
            check.useAll();
            out.skip(
                    service.path("healthcheck"),
                    "the command does not run, because " + obstacle.get() + "; the process is ready "
                            + (process.ports.isEmpty()
                                    ? "after 2 seconds"
                                    : "when port " + process.ports.getFirst() + " accepts connections"));
            return;
        }
        for (ComposePorts.Published port : ComposePorts.all(service, "ports")) {
            if (!process.ports.contains(port.hostPort())
                    && command.toString().matches("(?s).*(?:localhost|127\\.0\\.0\\.1):" + port.hostPort() + "\\D.*")) {
                out.skip(
                        path,
                        "it uses the host's port instead of " + port.port()
                                + "; unlike in Docker, a process that fails its check gets no traffic");
            }
        }
        // A starting instance is checked every second anyway.
        Optional<Integer> _ = seconds(check, "start_interval");
        check.use("test");
        ImageHealthCheck merged = new ImageHealthCheck(
                secrets.withoutCredentials(path, command),
                seconds(check, "interval").orElse(inherited.intervalSeconds()),
                seconds(check, "timeout").orElse(inherited.timeoutSeconds()),
                seconds(check, "start_period").orElse(inherited.startPeriodSeconds()),
                check.strict("retries", Values.integer(0, Integer.MAX_VALUE), "a number")
                        .orElse(inherited.retries()));
        CommandCheck.write(process.health, merged, process.ports.stream().findFirst());
        long startup = Math.min(CommandCheck.startupSeconds(merged), CommandCheck.MAX_SECONDS);
        if (startup > DEFAULT_STARTUP_SECONDS) {
            process.deploy.set("startup_timeout_seconds", startup);
        }
        // The dependents of the process make no progress either while it starts.
        long progress = Math.min(startup + DEFAULT_STARTUP_SECONDS, CommandCheck.MAX_SECONDS);
        if (progress
                > (out.deploy.get("progress_timeout_seconds") instanceof Long set ? set : DEFAULT_PROGRESS_SECONDS)) {
            out.deploy.set("progress_timeout_seconds", progress);
        }
    }

    private static Optional<Integer> seconds(Section check, String key) {
        return check.strict(key, Values.seconds("s", 0, Integer.MAX_VALUE), "a duration such as 1m30s");
    }
}
