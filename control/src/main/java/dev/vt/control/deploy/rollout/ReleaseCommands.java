package dev.vt.control.deploy.rollout;

import dev.vt.control.compute.exec.ArgvRedaction;
import dev.vt.control.framework.resource.Change;
import dev.vt.manifest.ReleaseCommand;
import dev.vt.manifest.secrets.SecretBundle;
import java.util.Optional;

/** Decides whether a deploy runs its manifest's release command. Pure. */
final class ReleaseCommands {
    private static final String KIND = "task";
    private static final int MAX_SHOWN = 120;

    private ReleaseCommands() {}

    /**
     * Returns the line of the plan that announces the command. There is none for a rollback, and none if a process already has
     * this release: its command has succeeded, or was skipped by a rollback.
     */
    static Optional<Change> change(DeployPlanner.Target target, DeployPlanner.Present present, boolean rollback) {
        ReleaseCommand command = target.manifest().releaseCommand();
        boolean alreadyDesired = present.processes().values().stream()
                .anyMatch(process -> process.release().id().equals(target.releaseId()));
        if (command == null || rollback || alreadyDesired) {
            return Optional.empty();
        }
        String line = String.join(" ", ArgvRedaction.redact(command.argv(), SecretBundle.empty()));
        String shown = line.length() > MAX_SHOWN ? line.substring(0, MAX_SHOWN) + "…" : line;
        return Optional.of(
                new Change("create", KIND, null, "release command", "runs before the rollout: " + shown, false));
    }

    static boolean isPlanned(DeployPlan plan) {
        return plan.changes().stream().anyMatch(change -> change.kind().equals(KIND));
    }
}
