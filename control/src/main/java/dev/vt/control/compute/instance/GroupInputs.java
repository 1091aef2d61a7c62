package dev.vt.control.compute.instance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.compute.workload.RunSettings;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.manifest.ProcessSpec;
import dev.vt.scheduler.GroupSpecHash;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The stored inputs of a group's spec hash, which covers its {@link RunSettings} and the last change of each secret that it uses.
 *
 * <p>Version 1 of the events hashes the ids of the release and of the secrets version instead. The newest such ids are the
 * <em>base</em>. A group has the hash of its base for as long as it runs with the same things, so neither an upgrade nor the
 * first unrelated change after it replaces an instance.
 *
 * @param secretChanges a JSON object with the version that last changed each secret after the base
 */
record GroupInputs(
        String processType,
        @Nullable String releaseId,
        String envName,
        @Nullable String baseReleaseId,
        @Nullable String baseEnvName,
        @Nullable String restartId,
        @Nullable String secretsVersionId,
        @Nullable String baseSecretsVersionId,
        String secretChanges) {

    static Optional<GroupInputs> read(Handle handle, String envId, String processType) {
        return handle.createQuery("""
                        SELECT g.release_id, g.env_name, g.base_release_id, g.base_env_name, g.restart_id,
                            e.secrets_version_id, e.base_secrets_version_id, e.secret_changes
                        FROM groups g JOIN env_placement e ON e.env_id = g.env_id
                        WHERE g.env_id = :env AND g.process_type = :process""")
                .bind("env", envId)
                .bind("process", processType)
                .map((row, context) -> new GroupInputs(
                        processType,
                        row.getString("release_id"),
                        row.getString("env_name"),
                        row.getString("base_release_id"),
                        row.getString("base_env_name"),
                        row.getString("restart_id"),
                        row.getString("secrets_version_id"),
                        row.getString("base_secrets_version_id"),
                        row.getString("secret_changes")))
                .findOne();
    }

    /** Empty if the group has no desired release. */
    Optional<RunSettings> settings(Handle handle) {
        return settings(handle, releaseId, envName);
    }

    private Optional<RunSettings> settings(Handle handle, @Nullable String release, @Nullable String env) {
        return release == null || env == null
                ? Optional.empty()
                : EffectiveProcess.read(handle, release, env, processType).map(found -> RunSettings.of(release, found));
    }

    Optional<String> hash(Handle handle, List<GroupSpecHash.Attachment> attachments) {
        return settings(handle).map(wanted -> {
            String secrets = secrets(wanted.process());
            RunSettings base = settings(handle, baseReleaseId, baseEnvName)
                    .filter(wanted::runsLike)
                    .orElse(null);
            if (base == null) {
                return GroupSpecHash.compute(
                        wanted.imageDigest(), wanted.document(), attachments, secrets, restartId, null);
            }
            String version =
                    base.process().outlivesRelease() ? base.imageDigest() : Objects.requireNonNull(baseReleaseId);
            return GroupSpecHash.compute(
                    version, base.process().settings().groupDocument(), attachments, secrets, restartId, null);
        });
    }

    private @Nullable String secrets(ProcessSpec process) {
        ObjectNode used = (ObjectNode) Json.parse(secretChanges);
        used.properties().removeIf(change -> !process.usesSecret(change.getKey()));
        return used.isEmpty()
                ? baseSecretsVersionId
                : Digests.ofJson(Json.object().put("base", baseSecretsVersionId).set("changes", used));
    }
}
