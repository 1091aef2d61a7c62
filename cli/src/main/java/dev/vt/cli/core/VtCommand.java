package dev.vt.cli.core;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.shell.Shell;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The base class of CLI commands. A subclass declares its flags as picocli fields and implements {@link #run(Session)}.
 */
@SuppressWarnings("NullAway.Init")
public abstract class VtCommand implements ShellCommand {
    @Mixin
    protected Globals globals;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help")
    @SuppressWarnings("UnusedVariable")
    private boolean help;

    @Spec
    private CommandSpec spec;

    private @Nullable Shell shell;

    /** A mixin of flags that is validated before the command runs. */
    @FunctionalInterface
    public interface Checked {
        /** @throws CliException if a flag has an invalid value */
        void check();
    }

    @Override
    public final void setShell(Shell shell) {
        this.shell = shell;
    }

    /** @return the exit code */
    protected abstract int run(Session session) throws Exception;

    @Override
    public final Integer call() throws Exception {
        if (shell == null) {
            throw new IllegalStateException("setShell was not called");
        }
        globals.check();
        for (CommandSpec mixin : spec.mixins().values()) {
            if (mixin.userObject() instanceof Checked flags) {
                flags.check();
            }
        }
        Session session = new Session(shell, globals);
        List<String> targetFlags = session.target().unusedFlags();
        RefusedFlags.check(spec.qualifiedName(), targetFlags);
        try {
            int exit = run(session);
            for (String flag : session.target().unusedFlags()) {
                if (exit == 0 && targetFlags.contains(flag)) {
                    session.err().println("warning: --" + flag + " had no effect on " + spec.qualifiedName());
                }
            }
            return exit;
        } catch (CliException e) {
            CliError error = PortOwner.explain(session, e.error());
            if (!globals.isJson()) {
                error = error.withMessage(session.labels().of(error.message()));
            }
            String fix = error.fix();
            throw new CliException(fix == null ? error : error.withFix(session.hint(fix)));
        }
    }

    protected final CommandLine.ParameterException usage(String message) {
        return new CommandLine.ParameterException(spec.commandLine(), message);
    }
}
