package dev.vt.cli.rollout;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** The flags that control how long a command waits and how it shows progress. */
public class FollowOptions implements VtCommand.Checked {
    @Option(
            names = "--wait-timeout",
            paramLabel = "DURATION",
            description = "Stop waiting after this long; the change continues (default: 10m)",
            defaultValue = "10m")
    public String timeout = "10m";

    @Option(
            names = "--progress",
            paramLabel = "KIND",
            description = "Progress output: auto, plain, json or none (default: auto)",
            defaultValue = "auto")
    public String progress = "auto";

    @Override
    public void check() {
        Duration _ = limit();
        if (!List.of("auto", "plain", "json", "none").contains(progress)) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "unknown progress format '" + progress + "'",
                    "use --progress auto, plain, json or none"));
        }
    }

    Duration limit() {
        return Durations.parse("--wait-timeout", timeout);
    }
}
