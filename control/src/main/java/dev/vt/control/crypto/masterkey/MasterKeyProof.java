package dev.vt.control.crypto.masterkey;

import dev.vt.kernel.Digests;
import java.security.MessageDigest;

/**
 * Proof that a joining server holds the cluster's master key. The value is derived from the master key and the server's
 * certificate request, so it cannot be replayed with another request.
 *
 * @param keyId the id of the master key
 */
public record MasterKeyProof(String keyId, byte[] value) {
    public static MasterKeyProof of(KeyWrapper keys, byte[] certificateRequest) {
        String keyId = keys.primaryKeyId();
        return new MasterKeyProof(keyId, derive(keys, keyId, certificateRequest));
    }

    /** Returns whether the proof was created for this request with a master key that this server also has. */
    public boolean isValid(KeyWrapper keys, byte[] certificateRequest) {
        try {
            return MessageDigest.isEqual(value, derive(keys, keyId, certificateRequest));
        } catch (MasterKeyUnavailableException foreign) {
            return false;
        }
    }

    private static byte[] derive(KeyWrapper keys, String keyId, byte[] certificateRequest) {
        return keys.derive(keyId, Sealing.context("vt", "server-join", Digests.sha256Hex(certificateRequest)));
    }

    @Override
    public String toString() {
        return "MasterKeyProof[keyId=" + keyId + "]";
    }
}
