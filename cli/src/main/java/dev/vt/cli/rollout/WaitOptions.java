package dev.vt.cli.rollout;

import picocli.CommandLine.Option;

/** The flags that control whether and how a command waits for its change to roll out. */
public final class WaitOptions extends FollowOptions {
    @Option(names = "--wait", description = "Wait for the change to finish; the exit code reports the outcome")
    public boolean wait;

    @Option(names = "--no-wait", description = "Return as soon as the change is accepted")
    public boolean noWait;

    public boolean isRequested() {
        return wait && !noWait;
    }
}
