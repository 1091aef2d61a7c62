package dev.vt.control.compute.workload;

import dev.vt.api.node.RunOnce;
import dev.vt.kernel.GuestTools;
import dev.vt.manifest.ProcessSpec;
import java.util.List;
import java.util.Optional;

/** Derives what a task's instance runs from the process that the task borrows its settings from. Pure. */
public final class TaskWorkloads {
    private TaskWorkloads() {}

    /**
     * Returns the process without ports, health check and private volumes, to be started at most once.
     *
     * @param argv replaces the image's CMD, and the process's {@code command}, {@code args} and {@code prestart}; empty: these stay
     */
    public static EffectiveProcess.Found of(EffectiveProcess.Found found, List<String> argv) {
        ProcessSpec process = found.process();
        boolean own = argv.isEmpty();
        boolean rescue = argv.equals(GuestTools.IDLE);
        ProcessSpec task = new ProcessSpec(
                process.name(),
                process.image(),
                List.of(),
                own ? process.command() : rescue ? argv : null,
                own ? process.args() : rescue ? null : argv,
                process.schedule(),
                process.scheduleTimeoutSeconds(),
                process.workdir(),
                process.user(),
                process.vars(),
                own ? process.prestart() : List.of(),
                process.resources(),
                process.scaling(),
                new ProcessSpec.Restart(RunOnce.POLICY, null, process.restart().backoffSeconds()),
                List.of(),
                null,
                List.of(),
                process.binds().stream().filter(bind -> rescue || bind.shared()).toList(),
                process.files(),
                process.secretsRequired(),
                process.secretsEnv(),
                process.secretsFiles(),
                process.secretsOnly(),
                process.substituteSecrets(),
                process.stop(),
                process.stopSignalFromImage(),
                process.placement(),
                process.deploy(),
                process.pullAlways(),
                0,
                process.regions(),
                process.settings());
        return new EffectiveProcess.Found(
                task, found.imageRef(), found.imageDigest(), found.platforms(), found.manifestHash());
    }

    /** Completes a sentence about a task of this process, if the process has private volumes. */
    public static Optional<String> missingVolumes(ProcessSpec process) {
        return Optional.of(process.privatePaths())
                .filter(paths -> !paths.isEmpty())
                .map(paths -> "does not mount the private volume at " + String.join(", ", paths)
                        + ", so what it writes there is lost; to mount it, set shared = true on the volume");
    }
}
