package dev.vt.control.alerts.channel;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The encrypted part of a channel.
 *
 * @param signingSecret {@code whsec_} and the key in base64
 */
public record ChannelSecret(
        @Nullable String url,
        @Nullable String signingSecret,
        @Nullable String smtpPassword) {
    private static final String PREFIX = "whsec_";
    private static final int KEY_BYTES = 32;

    static String newSigningSecret(SecureRandom random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return PREFIX + Base64.getEncoder().encodeToString(key);
    }

    public byte[] signingKey() {
        return Base64.getDecoder().decode(Objects.requireNonNull(signingSecret).substring(PREFIX.length()));
    }

    @Override
    public String toString() {
        return "ChannelSecret[redacted]";
    }
}
