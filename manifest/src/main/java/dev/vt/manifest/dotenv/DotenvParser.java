package dev.vt.manifest.dotenv;

import dev.vt.manifest.secrets.SecretBundle;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits decoded text into assignments; {@link DotenvValue} interprets their values. Single-use and not thread-safe.
 */
final class DotenvParser {
    /** Word processors and web pages add no-break spaces, which Compose trims too. */
    private static final String SPACE = "[ \\t\\x0B\\f\\u0085\\u00A0]";

    private static final Pattern NOTHING = Pattern.compile(SPACE + "*+(?:#[^\\n]*+)?(?:\\n|\\z)");
    private static final Pattern ASSIGNMENT =
            Pattern.compile(SPACE + "*+(?:export" + SPACE + "++(?![=:]))?([^=:\\n]*+)([=:]?)(" + SPACE + "*+)");
    private static final Pattern TRAILING_SPACE = Pattern.compile("(?<!" + SPACE + ")" + SPACE + "++\\z");

    private static final Pattern INHERITED = Pattern.compile("([A-Za-z_]\\w*+) *+(?:\\n|\\z)");
    private static final int MAX_COMPOSE_KEYS = 2048;

    private final String text;
    private final Map<String, String> outer;
    private final Dotenv.@Nullable Expansion compose;
    private final SortedMap<String, String> values = new TreeMap<>();
    private final Map<String, Integer> lines = new HashMap<>();
    private final SequencedSet<Dotenv.Warning> warnings = new LinkedHashSet<>();
    private int position;
    private int line = 1;

    /** @param compose null unless the rules of Compose apply */
    DotenvParser(String text, Map<String, String> outer, Dotenv.@Nullable Expansion compose) {
        this.outer = outer;
        this.compose = compose;
        this.text = text;
    }

    Dotenv parse() {
        while (position < text.length()) {
            if (!skipBlankOrComment()) {
                assignment();
            }
        }
        return new Dotenv(values, List.copyOf(warnings));
    }

    private boolean skipBlankOrComment() {
        Matcher nothing = at(NOTHING);
        if (!nothing.lookingAt()) {
            return false;
        }
        advanceTo(nothing.end());
        return true;
    }

    private void assignment() {
        int start = line;
        Matcher inherited = at(INHERITED);
        if (compose != null && inherited.lookingAt()) {
            Optional.ofNullable(outer.get(inherited.group(1)))
                    .ifPresent(value -> values.put(inherited.group(1), value));
            advanceTo(inherited.end());
            return;
        }
        Matcher head = at(ASSIGNMENT);
        // A line without a separator may be part of a secret, so it is not quoted in the message.
        if (!head.lookingAt() || head.group(2).isEmpty()) {
            throw new DotenvException(
                    start,
                    "is not KEY=VALUE",
                    "give the key a value, start a comment with #, or put a value of several lines in double quotes");
        }
        String key = trimEnd(head.group(1));
        if (!SecretBundle.KEY.matcher(key).matches()) {
            throw new DotenvException(
                    start,
                    "has an invalid key: " + SecretBundle.KEY_RULE,
                    "correct the key, or put a value of several lines in double quotes");
        }
        boolean spaced = !head.group(3).isEmpty();
        if (head.group(2).equals(":") && !spaced) {
            throw new DotenvException(start, "is not KEY=VALUE", "put = between the key and its value");
        }
        Integer earlier = lines.put(key, start);
        if (earlier != null && compose == null) {
            throw new DotenvException(start, key + " is already set on line " + earlier, "remove one of the two lines");
        }
        int maxKeys = compose == null ? SecretBundle.MAX_KEYS : MAX_COMPOSE_KEYS;
        if (lines.size() > maxKeys) {
            throw new DotenvException(
                    start,
                    "the file has more than " + maxKeys + " keys",
                    "move settings that are not secret to vars in vt.toml");
        }
        advanceTo(head.end());
        DotenvValue value = new DotenvValue(key, start, values, warnings::add);
        char first = position < text.length() ? text.charAt(position) : '\n';
        if (compose != null && first != '\'') {
            values.put(
                    key,
                    value.asCompose(first == '"' ? quoted(key, first) : restOfLine(), first == '"', outer, compose));
            return;
        }
        values.put(
                key,
                switch (first) {
                    case '"' -> value.doubleQuoted(quoted(key, first));
                    case '\'' -> value.singleQuoted(quoted(key, first));
                    default -> value.unquoted(restOfLine(), spaced);
                });
    }

    /** Returns the text between the quotes, with its escapes. */
    private String quoted(String key, char quote) {
        int start = line;
        int end = position + 1;
        while (end < text.length() && text.charAt(end) != quote) {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        String escapeHint = "a " + quote + " inside the value is written \\" + quote;
        if (end >= text.length()) {
            throw new DotenvException(
                    start,
                    "the quote that opens the value of " + key + " is never closed",
                    "end the value with " + quote + "; " + escapeHint);
        }
        String inner = text.substring(position + 1, end);
        advanceTo(end + 1);
        int closing = line;
        if (!skipBlankOrComment()) {
            throw new DotenvException(
                    start,
                    "text follows the quote that closes the value of " + key
                            + (closing == start ? "" : " on line " + closing),
                    "put the whole value in one pair of quotes; " + escapeHint);
        }
        return inner;
    }

    /** Returns the rest of the line without its comment. */
    private String restOfLine() {
        int end = text.indexOf('\n', position);
        String rest = text.substring(position, end < 0 ? text.length() : end);
        advanceTo(end < 0 ? text.length() : end + 1);
        int comment = rest.indexOf(" #");
        return trimEnd(comment < 0 ? rest : rest.substring(0, comment));
    }

    private static String trimEnd(String text) {
        return TRAILING_SPACE.matcher(text).replaceFirst("");
    }

    private Matcher at(Pattern pattern) {
        return pattern.matcher(text).region(position, text.length());
    }

    private void advanceTo(int offset) {
        for (; position < offset; position++) {
            line += text.charAt(position) == '\n' ? 1 : 0;
        }
    }
}
