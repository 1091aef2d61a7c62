package dev.vt.distribution.setup;

import java.io.PrintStream;

/** The result of {@code vt setup}. With {@code --json}, the record itself is printed. */
sealed interface Report permits RestoredMachine.Restored, Summary, ServerSummary, JoinCommands {
    void print(PrintStream out);

    default int exitCode() {
        return 0;
    }
}
