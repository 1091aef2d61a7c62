package dev.vt.agent.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes the settings that an env file stores beside its credentials. In doubt, a value is a credential. */
final class OrdinarySettings {
    private static final Pattern CREDENTIAL_NAME =
            Pattern.compile("(?i)PASS|PW|SECRET|TOKEN|KEY|SALT|PEPPER|CRED|AUTH|PRIVATE|LICEN[CS]E|SEED|PSK|PHRASE");
    private static final Pattern SETTING_NAME = Pattern.compile(
            "(?i)(?:.*_)?(?:DRIVER|CONNECTION|STORE|BACKEND|ENGINE|ADAPTER|PROVIDER|MAILER|CHANNEL|TYPE|MODE|LEVEL|FORMAT"
                    + "|ENV|ENVIRONMENT|HOST|HOSTNAME|DOMAIN|NAME|TITLE|USER|USERNAME|DB|DATABASE|TZ|TIMEZONE|LOCALE|DIR)");
    private static final Pattern WORDS = Pattern.compile("/?[A-Z]?[a-z]{1,14}(?:[ ./_-][A-Z]?[a-z]{1,14}){0,5}");
    private static final Set<String> COMMON = Set.of(
            "database",
            "production",
            "development",
            "localhost",
            "127.0.0.1",
            "disabled",
            "required",
            "optional",
            "postgres",
            "postgresql",
            "filesystem",
            "internal",
            "external",
            "standard",
            "starttls");

    /** Longer than anything that {@link #WORDS} matches. */
    private static final int MAX_BYTES = 100;

    private OrdinarySettings() {}

    static boolean matches(String name, byte[] value) {
        if (value.length > MAX_BYTES || CREDENTIAL_NAME.matcher(name).find()) {
            return false;
        }
        // Unlike a string, this copy can be wiped.
        CharBuffer text = ISO_8859_1.decode(ByteBuffer.wrap(value));
        boolean ordinary = COMMON.stream().anyMatch(word -> word.contentEquals(text))
                || (SETTING_NAME.matcher(name).matches() && WORDS.matcher(text).matches());
        Arrays.fill(text.array(), '\0');
        return ordinary;
    }
}
