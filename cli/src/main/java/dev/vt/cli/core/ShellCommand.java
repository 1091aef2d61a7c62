package dev.vt.cli.core;

import dev.vt.cli.shell.Shell;
import java.util.Optional;
import java.util.concurrent.Callable;

/** A command that the command tree can run. Most commands extend {@link VtCommand}. */
public interface ShellCommand extends Callable<Integer> {
    /** Called once, before the arguments are parsed. */
    void setShell(Shell shell);

    /** Returns the help summary if it depends on the instance; by default the description in {@code @Command} is used. */
    default Optional<String> summary() {
        return Optional.empty();
    }
}
