package dev.vt.control.deploy.rollout;

import dev.vt.control.compute.exec.ArgvRedaction;
import dev.vt.control.compute.workload.TaskWorkloads;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.VolumeAction;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.ReleaseCommand;
import dev.vt.manifest.secrets.SecretBundle;
import java.util.ArrayList;
import java.util.List;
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
                .filter(process -> !process.spec().servesVolumes())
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

    /** Returns a warning if the planned command lacks volumes of its process. */
    static List<String> warnings(EffectiveManifest manifest, DeployPlan plan) {
        return process(manifest)
                .filter(process -> isPlanned(plan))
                .flatMap(TaskWorkloads::missingVolumes)
                .map(missing -> "the release command " + missing)
                .stream()
                .toList();
    }

    /**
     * Returns the actions that create and attach the shared volumes before the command runs. They take nothing from the
     * running release, so they remain if the command fails.
     *
     * @throws ProblemException if that release has one of the volumes as a private one
     */
    static List<VolumeAction> preparations(EffectiveManifest manifest, DeployPlan plan) {
        if (process(manifest).filter(ProcessSpec::sharesVolumes).isEmpty()) {
            return List.of();
        }
        List<VolumeAction> actions = new ArrayList<>();
        for (VolumeAction action : plan.volumes()) {
            if (action instanceof VolumeAction.Create create && SharedVolumes.SERVER.equals(create.processType())) {
                actions.add(action);
            } else if (action instanceof VolumeAction.Attach attach
                    && attach.processType().equals(SharedVolumes.SERVER)) {
                if (attach.volume() instanceof Volume volume && volume.attachment() != null) {
                    throw new ProblemException(Problem.of(
                                    ErrorCode.VOLUME_IN_USE,
                                    "the release command cannot mount volume " + attach.manifestName()
                                            + " while the running release has it as a private volume")
                            .withHint("deploy shared = true once without release_command, then add the command again"));
                }
                actions.add(action);
            }
        }
        return actions;
    }

    private static Optional<ProcessSpec> process(EffectiveManifest manifest) {
        return Optional.ofNullable(manifest.releaseCommand()).flatMap(command -> manifest.process(command.process()));
    }
}
