package dev.vt.control.crypto.masterkey;

import dev.vt.kernel.Digests;
import java.security.MessageDigest;

/**
 * That a server which joins holds the cluster's master key (SC-11): a key derived from it for the server's own certificate request, so that
 * it proves nothing for another.
 *
 * @param keyId of the master key
 */
public record MasterKeyProof(String keyId, byte[] value) {
    public static MasterKeyProof of(KeyWrapper keys, byte[] certificateRequest) {
        String keyId = keys.primaryKeyId();
        return new MasterKeyProof(keyId, derive(keys, keyId, certificateRequest));
    }

    /** Whether it was made with a key that is here, too, and for this request. */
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
