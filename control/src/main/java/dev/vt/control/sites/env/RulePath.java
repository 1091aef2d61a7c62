package dev.vt.control.sites.env;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Interprets the path of a rule as the host does in {@code rules.py}. */
public final class RulePath {
    static final int MAX_BYTES = 200;

    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
    private static final Pattern NOT_NORMALIZED = Pattern.compile("[\\x00-\\x1f\\x7f?#]|//|/\\.\\.?(/|$)");

    private RulePath() {}

    /** Returns the same text for paths that differ only in percent-encoding or a trailing slash. Each character is a byte. */
    public static String key(String path) {
        return decode(path.endsWith("/") ? path.substring(0, path.length() - 1) : path);
    }

    static String decode(String path) {
        return ESCAPE.matcher(new String(path.getBytes(UTF_8), ISO_8859_1))
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
    }

    static boolean isNormalized(String path) {
        return path.startsWith("/") && !NOT_NORMALIZED.matcher(decode(path)).find();
    }

    /** Whether denying {@code pattern} refuses a request for {@code path}. */
    static boolean covers(String pattern, String path) {
        String literals =
                Arrays.stream(key(pattern).split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        return Pattern.compile("(?i)(/index\\.php)?" + literals + "(/|$)")
                .matcher(path)
                .lookingAt();
    }
}
