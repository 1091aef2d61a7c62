package dev.vt.control.iam.auth;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Argon2id password hashes (RFC 9106) in PHC string format. Each hash includes its cost, so the cost can change without
 * invalidating stored hashes.
 */
public final class PasswordHash {
    /**
     * The Argon2 cost parameters.
     *
     * @param memoryKib at least 8 per lane
     */
    public record Cost(int memoryKib, int passes, int lanes) {
        /** The second recommended option of RFC 9106, section 4. */
        public static final Cost RECOMMENDED = new Cost(65536, 3, 4);

        @Override
        public String toString() {
            return "m=" + memoryKib + ",t=" + passes + ",p=" + lanes;
        }
    }

    private static final Pattern PHC =
            Pattern.compile("\\$argon2id\\$v=19\\$m=(\\d{1,7}),t=(\\d{1,3}),p=(\\d{1,3})\\$([^$]+)\\$([^$]+)");
    private static final int HASH_BYTES = 32;
    private static final int SALT_BYTES = 16;

    private PasswordHash() {}

    public static String of(String password, Cost cost, SecureRandom random) {
        byte[] salt = randomBytes(SALT_BYTES, random);
        return phc(cost, salt, argon2(password, cost, salt));
    }

    /** Returns a dummy hash that matches no password but takes as long to check as a real one. */
    public static String dummy(Cost cost, SecureRandom random) {
        return phc(cost, randomBytes(SALT_BYTES, random), randomBytes(HASH_BYTES, random));
    }

    /** @throws IllegalArgumentException if {@code phc} is not in the format that this class writes */
    public static boolean matches(String password, String phc) {
        Matcher parts = PHC.matcher(phc);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not an Argon2id hash");
        }
        Cost cost = new Cost(
                Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)));
        byte[] salt = Base64.getDecoder().decode(parts.group(4));
        return MessageDigest.isEqual(Base64.getDecoder().decode(parts.group(5)), argon2(password, cost, salt));
    }

    private static byte[] argon2(String password, Cost cost, byte[] salt) {
        Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(cost.memoryKib())
                .withIterations(cost.passes())
                .withParallelism(cost.lanes())
                .withSalt(salt)
                .build());
        byte[] out = new byte[HASH_BYTES];
        generator.generateBytes(password.getBytes(StandardCharsets.UTF_8), out);
        return out;
    }

    private static String phc(Cost cost, byte[] salt, byte[] hash) {
        return "$argon2id$v=19$" + cost + "$" + base64(salt) + "$" + base64(hash);
    }

    private static byte[] randomBytes(int count, SecureRandom random) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().withoutPadding().encodeToString(bytes);
    }
}
