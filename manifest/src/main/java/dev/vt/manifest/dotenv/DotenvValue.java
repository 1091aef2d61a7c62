package dev.vt.manifest.dotenv;

import dev.vt.manifest.secrets.SecretBundle;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Interprets the value of one assignment: escapes and references.
 *
 * @param earlier the variables of earlier lines
 */
record DotenvValue(String key, int line, Map<String, String> earlier, Consumer<Dotenv.Warning> warnings) {
    private static final String NAME = "[A-Za-z_][A-Za-z0-9_]*+";
    private static final String DOLLAR = "\\$\\$(?:\\{(?<escaped>" + NAME + ")})?"
            + "|\\$\\{(?<braced>[A-Za-z_][A-Za-z0-9_.-]*+)}|\\$\\{|\\$(?<bare>" + NAME + ")";
    private static final Pattern UNQUOTED = Pattern.compile(DOLLAR);
    private static final Pattern DOUBLE_QUOTED = Pattern.compile("\\\\(?:0[0-3][0-7]{2}|[abfnrtv$\"\\\\])|" + DOLLAR);
    private static final Pattern SINGLE_QUOTED = Pattern.compile("\\\\[\\\\']");
    private static final Pattern WINDOWS_PATH = Pattern.compile("[A-Za-z]:\\\\(?!\\\\)");
    private static final String SINGLE_QUOTES = "put the value in single quotes to keep it as written";

    /** @param spaced whether there was a space between the equals sign and the value */
    String unquoted(String raw, boolean spaced) {
        if (raw.startsWith("#") && spaced || raw.contains("\t#")) {
            throw refuse(
                    "has a # that Docker Compose reads as part of the value and dotenv libraries read as a comment",
                    "quote the value (\"\" is the empty value), or move the comment to a line of its own");
        }
        if (raw.startsWith("`") && (raw.length() == 1 || !raw.endsWith("`"))) {
            throw refuse(
                    "starts with a backtick, which is not a quote here", "put the value in double or single quotes");
        }
        if (raw.startsWith("`")) {
            warn("keeps its backticks, which dotenv libraries remove; use single quotes if they are not part of it");
        } else if (raw.contains("#")) {
            warn(
                    "keeps its # and what follows, which some dotenv libraries drop as a comment; quote the value to be sure");
        } else if (raw.length() > 1 && "“”„‘’".indexOf(raw.charAt(0)) >= 0) {
            warn("keeps its typographic quotes; use straight quotes if they are not part of it");
        }
        return replace(UNQUOTED, raw);
    }

    String singleQuoted(String raw) {
        return limited(SINGLE_QUOTED.matcher(raw).replaceAll(escape -> {
            if (escape.group().equals("\\'")) {
                warn("has \\' read as ', where dotenv libraries keep the backslash; use double quotes to be sure");
                return "'";
            }
            return Matcher.quoteReplacement(escape.group());
        }));
    }

    String doubleQuoted(String raw) {
        String value = replace(DOUBLE_QUOTED, raw);
        if (WINDOWS_PATH.matcher(raw).lookingAt() && value.chars().anyMatch(Character::isISOControl)) {
            warn("looks like a Windows path, but an escape such as \\n or \\t in it became a control character; "
                    + SINGLE_QUOTES);
        }
        return value;
    }

    String asCompose(String raw, boolean quoted, Map<String, String> outer, Dotenv.Expansion expansion) {
        String text = !quoted
                ? raw
                : DOUBLE_QUOTED
                        .matcher(raw)
                        .replaceAll(match -> Matcher.quoteReplacement(
                                match.group().startsWith("\\")
                                        ? unescape(match.group()).replace("$", "$$")
                                        : match.group()));
        if (!quoted && raw.startsWith("#")) {
            warn("starts with #, which Docker Compose does not read as a comment here");
        }
        Map<String, String> variables = new HashMap<>(earlier);
        variables.putAll(outer);
        return limited(expansion.apply(
                text,
                variables,
                () -> warn("has a $ before a variable that is not set, which is removed; " + SINGLE_QUOTES)));
    }

    private String replace(Pattern special, String raw) {
        StringBuilder value = new StringBuilder();
        Matcher match = special.matcher(raw);
        while (match.find()) {
            String replacement = match.group().startsWith("\\") ? unescape(match.group()) : expand(match);
            match.appendReplacement(value, Matcher.quoteReplacement(replacement));
            // References can double a value on every line.
            if (value.length() > SecretBundle.MAX_VALUE_BYTES) {
                throw tooLarge();
            }
        }
        return limited(match.appendTail(value).toString());
    }

    private static String unescape(String escape) {
        return switch (escape.charAt(1)) {
            case 'a' -> "\u0007";
            case 'b' -> "\b";
            case 'f' -> "\f";
            case 'n' -> "\n";
            case 'r' -> "\r";
            case 't' -> "\t";
            case 'v' -> "\u000B";
            case '0' -> Character.toString(Integer.parseInt(escape.substring(2), 8));
            default -> escape.substring(1);
        };
    }

    /** A name that is not an earlier key is not repeated in a message: it may be part of a password. */
    private String expand(MatchResult match) {
        String braced = match.group("braced");
        String bare = match.group("bare");
        String escaped = match.group("escaped");
        if (braced != null && earlier.containsKey(braced)) {
            return earlier.get(braced);
        }
        if (escaped != null && earlier.containsKey(escaped)) {
            throw refuse(
                    "has $${" + escaped + "}, which is either literal text or a $ before a reference",
                    SINGLE_QUOTES + ", or write \"\\$${" + escaped + "}\" to expand it");
        }
        if (bare != null && earlier.containsKey(bare)) {
            warn("keeps $" + bare + " as written; write ${" + bare + "} to expand it");
        } else {
            warn("keeps a $ that Docker Compose would replace: only ${NAME} of an earlier line is expanded; "
                    + SINGLE_QUOTES);
        }
        return match.group();
    }

    private String limited(String value) {
        if (value.getBytes(StandardCharsets.UTF_8).length > SecretBundle.MAX_VALUE_BYTES) {
            throw tooLarge();
        }
        return value;
    }

    private DotenvException tooLarge() {
        return refuse("is larger than 64 KiB", "keep large files in the image or on a volume");
    }

    private DotenvException refuse(String cause, String fix) {
        return new DotenvException(line, "the value of " + key + " " + cause, fix);
    }

    private void warn(String message) {
        warnings.accept(new Dotenv.Warning(line, "the value of " + key + " " + message));
    }

    @Override
    public String toString() {
        return "DotenvValue[" + key + "]";
    }
}
