package dev.vt.control.compute.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ProcessSpec;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a release that the instances of one process run with. A deploy replaces them if it changes; both the spec
 * hash and the deploy plan use this record to decide that. Pure.
 *
 * @param releaseId null if the content is not a release yet
 * @param port the value that vt gives to {@code PORT}, which can depend on the routes; null if it gives none
 */
public record RunSettings(
        @Nullable String releaseId,
        String imageDigest,
        ProcessSpec process,
        @Nullable Integer port) {
    public RunSettings {
        imageDigest = process.servesVolumes() ? "" : imageDigest;
        port = process.vars().containsKey("PORT") ? null : port;
    }

    public static RunSettings of(String releaseId, EffectiveProcess.Found found) {
        return new RunSettings(
                releaseId, found.imageDigest(), found.process(), found.ports().main());
    }

    public static RunSettings of(
            @Nullable String releaseId,
            String imageDigest,
            Manifest manifest,
            EffectiveManifest effective,
            ProcessSpec process) {
        return new RunSettings(
                releaseId,
                imageDigest,
                process,
                ProcessPorts.of(manifest, effective, process).main());
    }

    /** Whether the process is a job, such as a migration, that runs again for each release. */
    public boolean runsOncePerRelease() {
        return process.restart().policy().equals("never") && process.ports().isEmpty() && !process.outlivesRelease();
    }

    public boolean runsLike(RunSettings other) {
        return Digests.ofJson(document()).equals(Digests.ofJson(other.document()));
    }

    /** Returns the input of the spec hash. If it changes for a stored release, an upgrade restarts that release's instances. */
    public ObjectNode document() {
        ObjectNode document = process.settings().groupDocument();
        document.put("image", imageDigest)
                .put("main_port", port)
                .put("stop_signal_from_image", process.stopSignalFromImage());
        ObjectNode secrets =
                document.putObject("secrets").put("env", process.secretsEnv()).put("files", process.secretsFiles());
        if (process.secretsOnly() != null) {
            secrets.set("only", Json.toTree(process.secretsOnly()));
        }
        // The scheduler applies these rules only to new instances. A process with a volume cannot follow them to
        // another node.
        if (process.mounts().isEmpty() && !process.sharesVolumes()) {
            document.putObject("placement")
                    .put("policy", process.placement().policy())
                    .set(
                            "require",
                            Json.toTree(new TreeSet<>(process.placement().require())));
        }
        if (!process.binds().isEmpty()) {
            document.set("binds", Json.toTree(process.binds()));
        }
        if (runsOncePerRelease()) {
            document.put("release_id", releaseId);
        }
        return document;
    }
}
