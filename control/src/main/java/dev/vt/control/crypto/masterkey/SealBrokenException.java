package dev.vt.control.crypto.masterkey;

/** Thrown when ciphertext cannot be decrypted because the key or context is wrong or the bytes were modified. */
public final class SealBrokenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SealBrokenException(String what, Throwable cause) {
        super(what + " cannot be decrypted", cause);
    }
}
