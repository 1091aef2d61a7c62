package dev.vt.control.apps.secret;

import dev.vt.control.apps.desired.DesiredProcess;
import dev.vt.control.apps.env.Env;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.ReleaseCommand;
import dev.vt.manifest.SecretReferences;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Refuses the changes after which a process would refer to a secret that is not set, and so could not start. Pure. */
public final class ReferencedSecrets {
    private ReferencedSecrets() {}

    /**
     * Returns why these processes cannot be deployed.
     *
     * @param runsCommand whether the deploy runs the release command
     * @param keys the secrets of the environment
     */
    public static Optional<Problem> missing(
            Env env, EffectiveManifest manifest, List<String> processes, boolean runsCommand, List<String> keys) {
        Set<String> missing = new TreeSet<>();
        ReleaseCommand command = runsCommand ? manifest.releaseCommand() : null;
        for (ProcessSpec process : manifest.processes().values()) {
            if (processes.contains(process.name())) {
                process.secretReferences().forEach(name -> missing.add(process.secretKey(name)));
            }
            if (command != null && command.process().equals(process.name()) && process.substituteSecrets()) {
                SecretReferences.names(command.argv().stream()).forEach(name -> missing.add(process.secretKey(name)));
            }
        }
        keys.forEach(missing::remove);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.of(
                                ErrorCode.SECRETS_MISSING,
                                "the manifest refers to secrets that are not set in " + env.name() + ": "
                                        + String.join(", ", missing))
                        .withHint("vt secrets set " + String.join(" ", missing) + " --env " + env.name()));
    }

    /** @throws ProblemException if the change removes a secret that one of the processes refers to */
    static void requireRetained(
            Env env, Collection<DesiredProcess> processes, List<String> before, List<String> after) {
        for (DesiredProcess process : processes) {
            for (String name : process.spec().secretReferences()) {
                String key = process.spec().secretKey(name);
                if (before.contains(key) && !after.contains(key)) {
                    throw new ProblemException(Problem.of(
                                    ErrorCode.SECRETS_MISSING,
                                    "this would remove the secret " + key + ", without which process "
                                            + process.spec().name() + " cannot start")
                            .withHint("first remove " + SecretReferences.to(name)
                                    + " from vt.toml, and run: vt deploy --env " + env.name()));
                }
            }
        }
    }
}
