package dev.vt.agent.instance;

import dev.vt.agent.boot.BootOutcome;
import org.jspecify.annotations.Nullable;

/** The only line in an instance's log that reports how a boot ended. Clients recognize the end of a task by {@code exited (}. */
final class ExitLine {
    private ExitLine() {}

    /** @param process null for a standalone VM */
    static String of(BootOutcome outcome, @Nullable String process, long memoryBytes) {
        if (process == null || !outcome.reason().equals("oom_killed")) {
            return outcome.describe();
        }
        long mebibytes = memoryBytes >> 20;
        return outcome.describe() + ": the memory limit is " + mebibytes
                + "Mi; to raise it for an app, run: vt manifest set processes." + process + ".resources.memory="
                + 2 * mebibytes + "Mi, then: vt deploy";
    }
}
