package dev.vt.cli.exec;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Chooses the instance in which {@code vt exec}, {@code vt ssh} and {@code vt cp} work. */
public final class InstanceChoice {
    @Option(
            names = "--rescue",
            description =
                    "Use a temporary instance with the volumes of a process that does not start; a process with a private volume is stopped meanwhile")
    private boolean rescue;

    /** Returns an exit code. */
    @FunctionalInterface
    public interface Work {
        int in(String instanceId) throws Exception;
    }

    public int run(
            Session session, @Nullable String instance, @Nullable String process, @Nullable String reason, Work work)
            throws Exception {
        if (!rescue) {
            return work.in(instance == null ? ReadyInstance.choose(session, process) : instance);
        }
        if (process == null || instance != null) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "--rescue requires a process type, and no instance",
                    "vt ssh --rescue --process TYPE"));
        }
        return new Rescue(session, process).run(reason, work);
    }
}
