package dev.vt.scheduler;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the {@code group_spec_hash}, which identifies everything that defines an instance. Instances with
 * another hash than their group are replaced.
 */
public final class GroupSpecHash {
    private GroupSpecHash() {}

    /** A volume mounted by the process. */
    public record Attachment(String volumeId, String path, boolean readOnly) {}

    /**
     * @param version the id of the release, or the digest of the process's image
     * @param process the settings of the process that define its instances, as the manifest's schema selects them
     * @param attachments in any order
     * @param secretsVersionId identifies the state of the secrets that the process uses
     * @param restartId of the newest {@code env.restart_requested} for the process
     * @param driver null: left to the node
     * @return {@code sha256:} and 64 hexadecimal digits
     */
    public static String compute(
            String version,
            JsonNode process,
            List<Attachment> attachments,
            @Nullable String secretsVersionId,
            @Nullable String restartId,
            @Nullable String driver) {
        ObjectNode document = Json.object();
        document.put("release_id", version);
        document.set("process", process);
        ArrayNode mounts = document.putArray("attachments");
        attachments.stream()
                .sorted(Comparator.comparing(Attachment::volumeId).thenComparing(Attachment::path))
                .forEach(attachment -> mounts.addObject()
                        .put("volume_id", attachment.volumeId())
                        .put("path", attachment.path())
                        .put("read_only", attachment.readOnly()));
        document.put("secrets_version_id", secretsVersionId == null ? "none" : secretsVersionId);
        document.put("restart_id", restartId);
        document.put("driver", driver);
        return Digests.ofJson(document);
    }
}
