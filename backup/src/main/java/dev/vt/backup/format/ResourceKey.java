package dev.vt.backup.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;

/** A key that belongs to a resource, so that its files outlive a rotation of the master key. */
public final class ResourceKey implements BackupFile.Key {
    private static final String KIND = "resource_key";

    private final byte[] derived;

    /** Each object has its own key, so the store cannot pass one off as another. */
    public ResourceKey(byte[] secret, String object) {
        this.derived = FileCipher.derive(secret, "object", object);
    }

    @Override
    public ObjectNode wrap(byte[] fileKey, String backupId, SecureRandom random) {
        byte[] wrapped = FileCipher.seal(derived, fileKey, BackupFile.Key.context(backupId));
        return Json.object()
                .put("kind", KIND)
                .put("wrapped", Base64.getEncoder().encodeToString(wrapped));
    }

    @Override
    public Optional<byte[]> unwrap(JsonNode key, String backupId) throws GeneralSecurityException {
        byte[] wrapped = Base64.getDecoder().decode(key.path("wrapped").asText());
        return key.path("kind").asText().equals(KIND)
                ? Optional.of(FileCipher.open(derived, wrapped, BackupFile.Key.context(backupId)))
                : Optional.empty();
    }
}
