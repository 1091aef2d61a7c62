package dev.vt.cli.task;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import picocli.CommandLine.Option;

/** Fails a command whose redirected output differs from what the task wrote, because that output may be data such as a dump. */
final class RedactionCheck {
    static final String EXACT_WAY = "vt exec -- COMMAND > FILE";

    @Option(
            names = "--allow-redacted",
            description = "Succeed even if secret values were redacted from output to a file or pipe")
    private boolean allowed;

    void requireExact(Session session, TaskOutput.Result result) {
        if (result.redacted() instanceof String secret
                && !allowed
                && !session.shell().terminals().out()) {
            throw new CliException(CliError.of(
                    "failure",
                    1,
                    "failure",
                    "the task ran, but its output is not exact: the value of the secret " + secret
                            + " was redacted; use vt exec for data, or --allow-redacted for a log",
                    EXACT_WAY));
        }
    }
}
