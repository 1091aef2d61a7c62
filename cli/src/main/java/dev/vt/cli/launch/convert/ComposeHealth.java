package dev.vt.cli.launch.convert;

import java.util.List;
import java.util.Optional;

/** Converts the {@code healthcheck} of a service to a command check. */
final class ComposeHealth {
    /** Docker's default for both the interval and the time limit. */
    private static final int DEFAULT_SECONDS = 30;

    private ComposeHealth() {}

    static void convert(Section service, ProcessDraft process, Conversion out) {
        Section check = service.table("healthcheck");
        Optional<Withheld> withheld = check.withheld("test");
        List<String> test = check.texts("test");
        if (check.keys().isEmpty()
                || check.text("disable").equals(Optional.of("true"))
                || test.equals(List.of("NONE"))) {
            check.useAll();
            return;
        }
        List<String> command = command(check.peek("test") instanceof String, test);
        Optional<String> obstacle = withheld.or(() ->
                        Credentials.inCommand(command) ? Optional.of(new Withheld.Credential("")) : Optional.empty())
                .map(Withheld::reason)
                .or(() -> command.isEmpty()
                        ? Optional.of("the test is not CMD or CMD-SHELL with a command")
                        : Optional.empty());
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
        int interval = check.scalar("interval", Values.seconds("s", 1, 3600)).orElse(DEFAULT_SECONDS);
        int timeout = check.scalar("timeout", Values.seconds("s", 1, 3600)).orElse(DEFAULT_SECONDS);
        // A starting instance is checked every second anyway.
        check.use("start_interval");
        process.health
                .set("type", "command")
                .set("command", command)
                // The images of databases first start a server without TCP, on which their usual checks already pass.
                .set("port", process.ports.stream().findFirst())
                .set("interval_seconds", Math.max(interval, timeout))
                .set("timeout_seconds", timeout)
                .set("grace_period_seconds", check.scalar("start_period", Values.seconds("s", 0, 3600)))
                .set("failure_threshold", check.scalar("retries", Values.integer(1, 100)));
    }

    private static List<String> command(boolean isLine, List<String> test) {
        if (isLine) {
            return List.of("/bin/sh", "-c", test.getFirst());
        }
        if (test.size() < 2) {
            return List.of();
        }
        List<String> rest = test.subList(1, test.size());
        return switch (test.getFirst()) {
            case "CMD" -> rest;
            case "CMD-SHELL" -> List.of("/bin/sh", "-c", String.join(" ", rest));
            default -> List.of();
        };
    }
}
