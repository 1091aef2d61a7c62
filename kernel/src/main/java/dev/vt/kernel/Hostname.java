package dev.vt.kernel;

import java.util.Locale;
import java.util.Optional;

/**
 * Normalizes hostnames to the form in which they are stored, compared and looked up: lower case, no trailing dot, two
 * or more labels of letters, digits and inner hyphens, 1 to 63 characters per label and 253 in total (RFC 1035 §2.3.4,
 * RFC 1123 §2.1). IP literals and wildcards are rejected.
 *
 * <p>This is the complete rule for ASCII names, which includes all names on the wire (RFC 6066 §3). Users may also
 * write U-labels: {@code dev.vt.manifest.Hostnames} maps those with UTS 46 and then calls this class.
 */
public final class Hostname {
    private static final int MAX_LENGTH = 253;
    private static final int MAX_LABEL = 63;
    private static final String WILDCARD = "*.";

    private Hostname() {}

    /**
     * Returns the normalized name, or empty if it is not a valid hostname. Idempotent; the cost is linear and bounded
     * by the maximum name length.
     */
    public static Optional<String> normalize(String name) {
        int length = name.endsWith(".") ? name.length() - 1 : name.length();
        if (length > MAX_LENGTH) {
            return Optional.empty();
        }
        int labels = 1;
        int start = 0;
        for (int i = 0; i <= length; i++) {
            if (i < length && name.charAt(i) != '.') {
                if (!isLdh(name.charAt(i))) {
                    return Optional.empty();
                }
                continue;
            }
            if (i == start || i - start > MAX_LABEL || name.charAt(start) == '-' || name.charAt(i - 1) == '-') {
                return Optional.empty();
            }
            if (i < length) {
                labels++;
                start = i + 1;
            }
        }
        if (labels < 2 || isNumber(name, start, length)) {
            return Optional.empty();
        }
        return Optional.of(name.substring(0, length).toLowerCase(Locale.ROOT));
    }

    /** Whether the name stands for every name with one other label in place of its asterisk, as {@code *.example.com} does. */
    public static boolean isWildcard(String name) {
        return name.startsWith(WILDCARD);
    }

    /** Returns the wildcard that covers a normalized name. */
    public static String wildcardOf(String name) {
        return WILDCARD + name.substring(name.indexOf('.') + 1);
    }

    /** Returns the domain of a wildcard, and any other name unchanged. */
    public static String withoutWildcard(String name) {
        return isWildcard(name) ? name.substring(WILDCARD.length()) : name;
    }

    /**
     * Whether URL parsers treat the name as an IP address: it contains a colon, or its last label is a number (WHATWG
     * URL, "ends in a number"). This includes {@code 127.1} and {@code a.0x7f}.
     */
    public static boolean isIpLiteral(String name) {
        int length = name.endsWith(".") ? name.length() - 1 : name.length();
        return name.indexOf(':') >= 0 || isNumber(name, name.lastIndexOf('.', length - 1) + 1, length);
    }

    /** Whether the range is a decimal, octal or hexadecimal number. */
    private static boolean isNumber(String name, int from, int to) {
        boolean hex = to - from >= 2 && name.charAt(from) == '0' && (name.charAt(from + 1) | 0x20) == 'x';
        for (int i = hex ? from + 2 : from; i < to; i++) {
            char c = name.charAt(i);
            boolean digit = c >= '0' && c <= '9';
            if (!digit && !(hex && (c | 0x20) >= 'a' && (c | 0x20) <= 'f')) {
                return false;
            }
        }
        return to > from;
    }

    private static boolean isLdh(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-';
    }
}
