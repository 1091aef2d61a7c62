package dev.vt.control.apps.secret;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.Sealing;
import dev.vt.kernel.Json;
import dev.vt.manifest.secrets.SecretBytes;
import java.security.SecureRandom;
import java.util.Arrays;

/**
 * The content of a {@code secret_material} record: a canonical file, encrypted with its own data key, which the master
 * key wraps. Jackson writes byte arrays as base64.
 */
@JsonNaming(SnakeCaseStrategy.class)
record SealedMaterial(String cipher, String masterKeyId, byte[] wrappedKey, byte[] ciphertext) {
    /**
     * Identifies the version that the material belongs to. All of it is authenticated, so material copied to another
     * version cannot be decrypted.
     */
    record Place(String orgId, String envId, String bundleId, String versionId, String fingerprint) {
        byte[] context() {
            return Sealing.context("vt-secrets-v1", orgId, envId, bundleId, versionId, fingerprint);
        }
    }

    static SealedMaterial seal(SecretBytes canonical, Place place, KeyWrapper wrapper, SecureRandom random) {
        byte[] key = new byte[Sealing.KEY_BYTES];
        random.nextBytes(key);
        try {
            byte[] context = place.context();
            return new SealedMaterial(
                    Sealing.CIPHER,
                    wrapper.primaryKeyId(),
                    wrapper.wrap(key, context),
                    Sealing.seal(key, canonical.reveal(), context));
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /**
     * @return the canonical file; the caller closes it
     * @throws dev.vt.control.crypto.masterkey.MasterKeyUnavailableException if this server lacks its master key
     * @throws dev.vt.control.crypto.masterkey.SealBrokenException if the material belongs to another version
     */
    SecretBytes open(Place place, KeyWrapper wrapper) {
        if (!cipher.equals(Sealing.CIPHER)) {
            throw new IllegalStateException("secret material with an unknown cipher: " + cipher);
        }
        byte[] context = place.context();
        byte[] key = wrapper.unwrap(masterKeyId, wrappedKey, context);
        try {
            return SecretBytes.owning(
                    Sealing.open(key, ciphertext, context, "secret material of version " + place.versionId()));
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    byte[] bytes() {
        return Json.bytes(this);
    }

    static SealedMaterial parse(byte[] content) {
        return Json.read(content, SealedMaterial.class);
    }

    @Override
    public String toString() {
        return "SealedMaterial[masterKeyId=" + masterKeyId + "]";
    }
}
