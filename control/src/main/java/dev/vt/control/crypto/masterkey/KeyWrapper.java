package dev.vt.control.crypto.masterkey;

/** Wraps (encrypts) keys with a master key that it never exposes. Thread-safe. */
public interface KeyWrapper {
    /** Returns the id of the master key that {@link #wrap} uses. Store it with the wrapped key. */
    String primaryKeyId();

    /** @param context associated data; {@link #unwrap} needs the same value */
    byte[] wrap(byte[] key, byte[] context);

    /**
     * @param masterKeyId the value of {@link #primaryKeyId} when the key was wrapped
     * @return the key, which the caller must wipe
     * @throws MasterKeyUnavailableException if this master key is missing
     * @throws SealBrokenException if the key was wrapped by another master key or for another context, or was modified
     */
    byte[] unwrap(String masterKeyId, byte[] wrapped, byte[] context);

    /**
     * Derives a key from a master key, so that every server with that master key derives the same one.
     *
     * @param masterKeyId the current or an earlier {@link #primaryKeyId}
     * @param context different contexts give independent keys
     * @return 32 bytes, which the caller must wipe
     * @throws MasterKeyUnavailableException if this master key is missing
     */
    byte[] derive(String masterKeyId, byte[] context);
}
