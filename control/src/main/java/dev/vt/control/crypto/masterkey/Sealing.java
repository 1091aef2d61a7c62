package dev.vt.control.crypto.masterkey;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import dev.vt.backup.format.FileCipher;
import java.security.GeneralSecurityException;

/**
 * Authenticated encryption with AES-256-GCM, using Tink, which generates the nonce and prepends it to the ciphertext.
 */
public final class Sealing {
    public static final String CIPHER = "aes256-gcm";
    public static final int KEY_BYTES = 32;

    private Sealing() {}

    /** @param key 32 bytes */
    public static byte[] seal(byte[] key, byte[] plaintext, byte[] associatedData) {
        try {
            return aead(key).encrypt(plaintext, associatedData);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES-GCM", e);
        }
    }

    /**
     * @param what describes the ciphertext in the exception message
     * @throws SealBrokenException if the key, ciphertext and associated data do not match
     */
    public static byte[] open(byte[] key, byte[] ciphertext, byte[] associatedData, String what) {
        try {
            return aead(key).decrypt(ciphertext, associatedData);
        } catch (GeneralSecurityException e) {
            throw new SealBrokenException(what, e);
        }
    }

    private static Aead aead(byte[] key) throws GeneralSecurityException {
        if (key.length != KEY_BYTES) {
            throw new IllegalArgumentException("the key has the wrong length: " + key.length + " bytes");
        }
        return new AesGcmJce(key);
    }

    /**
     * Encodes fields as associated data. Each is prefixed with its length, so that different lists never encode alike.
     */
    public static byte[] context(String... fields) {
        return FileCipher.context(fields);
    }
}
