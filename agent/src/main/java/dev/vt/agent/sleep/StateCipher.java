package dev.vt.agent.sleep;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts or decrypts one saved state with AES-256-CTR, under a key that is used for nothing else. A checksum detects a damaged
 * file. There is no authentication, because an attacker who can write the file is root on the running node. Used by one thread at
 * a time.
 */
final class StateCipher {
    static final int KEY_BYTES = 32;

    /** The JVM uses AES instructions only in hot methods, and many small calls make them hot much sooner. */
    private static final int SLICE_BYTES = 1024;

    private static final int BUFFER_BYTES = 128 << 10;

    private final Cipher cipher;
    private final CRC32C checksum = new CRC32C();
    private final byte[] encrypted = new byte[BUFFER_BYTES];

    /** @param key its first {@link #KEY_BYTES} bytes are used */
    StateCipher(byte[] key) {
        try {
            cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(key, 0, KEY_BYTES, "AES"),
                    new IvParameterSpec(new byte[16]));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-CTR is not available", e);
        }
    }

    /** Returns the checksum of the encrypted bytes so far. */
    long checksum() {
        return checksum.getValue();
    }

    /** Returns a stream that must be flushed, and that throws once {@code cancelled} is true. */
    OutputStream encrypting(OutputStream file, BooleanSupplier cancelled) {
        OutputStream unbuffered = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] plain, int offset, int length) throws IOException {
                if (cancelled.getAsBoolean()) {
                    throw new IOException("the suspend was cancelled");
                }
                for (int done = 0; done < length; done += BUFFER_BYTES) {
                    int count = Math.min(BUFFER_BYTES, length - done);
                    apply(plain, offset + done, count, encrypted, 0);
                    checksum.update(encrypted, 0, count);
                    file.write(encrypted, 0, count);
                }
            }
        };
        return new BufferedOutputStream(unbuffered, BUFFER_BYTES);
    }

    /** Returns a stream that throws at its end if the file does not have this checksum. */
    InputStream decrypting(InputStream file, long expected) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] plain, int offset, int length) throws IOException {
                int count = file.read(encrypted, 0, Math.min(length, BUFFER_BYTES));
                if (count >= 0) {
                    checksum.update(encrypted, 0, count);
                    apply(encrypted, 0, count, plain, offset);
                } else if (checksum() != expected) {
                    throw new IOException("the saved state is damaged");
                }
                return count;
            }
        };
    }

    private void apply(byte[] from, int fromOffset, int length, byte[] to, int toOffset) {
        try {
            for (int done = 0; done < length; done += SLICE_BYTES) {
                cipher.update(from, fromOffset + done, Math.min(SLICE_BYTES, length - done), to, toOffset + done);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a stream cipher needs no additional space", e);
        }
    }
}
