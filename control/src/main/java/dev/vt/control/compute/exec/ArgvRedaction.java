package dev.vt.control.compute.exec;

import dev.vt.manifest.secrets.SecretBundle;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Removes known and likely secrets from a command before it is stored. */
public final class ArgvRedaction {
    private static final Pattern SENSITIVE_NAME =
            Pattern.compile("pass|secret|token|key|credential|auth", Pattern.CASE_INSENSITIVE);
    private static final String REDACTED = "[redacted]";
    private static final int MAX_WORD = 256;
    /**
     * A shorter secret is replaced only where it is a whole argument, because as a substring it would match too much.
     */
    private static final int MIN_PART = 8;

    private ArgvRedaction() {}

    /**
     * Replaces the value of every flag or assignment whose name suggests a secret, and every secret value of the
     * environment. Truncates long arguments.
     */
    public static List<String> redact(List<String> argv, SecretBundle secrets) {
        List<String> out = new ArrayList<>();
        Map<String, String> known = texts(secrets);
        boolean valueFollows = false;
        for (String word : argv) {
            int equals = word.indexOf('=');
            if (valueFollows && !word.startsWith("-")) {
                out.add(REDACTED);
                valueFollows = false;
            } else if (equals > 0
                    && SENSITIVE_NAME.matcher(word.substring(0, equals)).find()) {
                out.add(word.substring(0, equals + 1) + REDACTED);
                valueFollows = false;
            } else {
                valueFollows = word.startsWith("-")
                        && equals < 0
                        && SENSITIVE_NAME.matcher(word).find();
                String clean = without(known, word);
                out.add(clean.length() > MAX_WORD ? clean.substring(0, MAX_WORD) + "…" : clean);
            }
        }
        return out;
    }

    /** Replaces the environment's secret values in free text. */
    public static String redact(String text, SecretBundle secrets) {
        return without(texts(secrets), text);
    }

    private static Map<String, String> texts(SecretBundle secrets) {
        // These strings cannot be wiped, but neither can the command's arguments, which hold the same values.
        Map<String, String> texts = new TreeMap<>();
        secrets.values().forEach((key, value) -> texts.put(key, new String(value.reveal(), StandardCharsets.UTF_8)));
        return texts;
    }

    private static String without(Map<String, String> secrets, String word) {
        String clean = word;
        for (Map.Entry<String, String> secret : secrets.entrySet()) {
            String value = secret.getValue();
            if (value.length() >= MIN_PART) {
                clean = clean.replace(value, "[redacted:" + secret.getKey() + "]");
            } else if (!value.isEmpty() && clean.equals(value)) {
                clean = "[redacted:" + secret.getKey() + "]";
            }
        }
        return clean;
    }
}
