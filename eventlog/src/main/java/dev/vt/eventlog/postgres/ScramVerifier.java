package dev.vt.eventlog.postgres;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Computes a SCRAM verifier (RFC 5802 section 3) in the format of {@code pg_authid.rolpassword}. PostgreSQL accepts one
 * in place of a password, which lets us choose the iteration count in every version and hides the password from initdb.
 */
final class ScramVerifier {
    /**
     * The password has 256 random bits, so iterations add no security; the default of 4096 costs about 20 ms per
     * connection.
     */
    private static final int ITERATIONS = 1;

    private ScramVerifier() {}

    /** @param password ASCII, so that SASLprep leaves it as it is */
    static String of(String password, byte[] salt) {
        try {
            byte[] firstBlock = new byte[salt.length + Integer.BYTES];
            System.arraycopy(salt, 0, firstBlock, 0, salt.length);
            firstBlock[firstBlock.length - 1] = 1;
            // Hi(password, salt, 1) is one HMAC over the salt and the number of the block.
            byte[] salted = hmac(password.getBytes(StandardCharsets.US_ASCII), firstBlock);
            byte[] storedKey = MessageDigest.getInstance("SHA-256").digest(hmac(salted, ascii("Client Key")));
            byte[] serverKey = hmac(salted, ascii("Server Key"));
            Base64.Encoder base64 = Base64.getEncoder();
            return "SCRAM-SHA-256$" + ITERATIONS + ":" + base64.encodeToString(salt) + "$"
                    + base64.encodeToString(storedKey) + ":" + base64.encodeToString(serverKey);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available", e);
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] hmac(byte[] key, byte[] text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text);
    }
}
