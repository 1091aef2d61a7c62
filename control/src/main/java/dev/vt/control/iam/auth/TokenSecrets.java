package dev.vt.control.iam.auth;

import dev.vt.kernel.Digests;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * Generates and hashes opaque tokens: a prefix followed by 256 random bits as 43 base64url characters. Only the SHA-256
 * of a token is stored.
 */
public final class TokenSecrets {
    public static final String PERSONAL = "vt_pat_";
    public static final String BOOTSTRAP = "vt_boot_";
    public static final String ACCESS = "vt_at_";
    public static final String REFRESH = "vt_rt_";
    public static final String DEVICE = "vt_dc_";
    public static final String CLIENT = "vt_cs_";
    public static final String INVITATION = "vt_inv_";
    public static final String SIGN_IN_LINK = "vt_link_";
    public static final String SESSION = "vt_ses_";

    private static final Pattern FORM = Pattern.compile("vt_[a-z]{2,8}_[A-Za-z0-9_-]{43}");

    private TokenSecrets() {}

    /** Returns a new token, which must be shown once and never stored. */
    public static String next(String prefix, SecureRandom random) {
        byte[] bits = new byte[32];
        random.nextBytes(bits);
        return of(prefix, bits);
    }

    /** @param bits 32 unpredictable bytes */
    public static String of(String prefix, byte[] bits) {
        if (bits.length != 32) {
            throw new IllegalArgumentException("a token has 256 bits");
        }
        return prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
    }

    /** Returns whether the text has the form of a token. Anything else is rejected without a lookup. */
    public static boolean isWellFormed(String token) {
        return FORM.matcher(token).matches();
    }

    /**
     * Returns the value that a console session must send in {@code X-CSRF-Token}. It is derived from the cookie alone.
     */
    public static String csrf(String cookie) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(Hmac.sha256(cookie.getBytes(StandardCharsets.US_ASCII), "vt-csrf-v1"));
    }

    /** Returns the key of the token's {@code credential} record. */
    public static String hash(String token) {
        return Digests.sha256Hex(token.getBytes(StandardCharsets.US_ASCII));
    }
}
