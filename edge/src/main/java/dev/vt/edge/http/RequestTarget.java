package dev.vt.edge.http;

import dev.vt.kernel.Hostname;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parsed target of a request. Dot segments are resolved here, so that the backend receives the same path that
 * selected its route.
 *
 * @param authority the host and port as the client wrote them
 * @param hostname normalized; empty for an IP literal or another name that no route can have
 * @param path without dot segments, otherwise as the client wrote it
 * @param query with its question mark, or empty
 */
record RequestTarget(String authority, String hostname, String path, String query) {
    private static final Pattern ABSOLUTE = Pattern.compile("(?i)https?://([^/?#]*)(.*)", Pattern.DOTALL);
    private static final Pattern DOT = Pattern.compile("(?i)\\.|%2e");
    private static final Pattern TWO_DOTS = Pattern.compile("(?i)(?:\\.|%2e){2}");
    /** Two dots that some servers treat as a segment: next to a backslash, an encoded slash or a path parameter. */
    private static final Pattern HIDDEN_PARENT = Pattern.compile("[/\\\\]\\.\\.(?:[/\\\\;]|$)");

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /**
     * @param uri in origin form or absolute form, one character per byte
     * @param host the Host header
     * @return null if either is malformed
     */
    static @Nullable RequestTarget parse(String uri, String host) {
        String authority = host;
        String rest = uri;
        if (!uri.startsWith("/")) {
            Matcher absolute = ABSOLUTE.matcher(uri);
            if (!absolute.matches()) {
                return null;
            }
            authority = absolute.group(1);
            rest = absolute.group(2).startsWith("/") ? absolute.group(2) : "/" + absolute.group(2);
        }
        String name = withoutPort(authority);
        String ascii = toAscii(rest);
        if (name == null || ascii == null) {
            return null;
        }
        int query = ascii.indexOf('?');
        String path = query < 0 ? ascii : ascii.substring(0, query);
        return new RequestTarget(
                authority,
                Hostname.normalize(name).orElse(""),
                resolveDotSegments(path),
                query < 0 ? "" : ascii.substring(query));
    }

    private static @Nullable String withoutPort(String authority) {
        int colon = authority.lastIndexOf(':');
        if (colon < 0 || authority.endsWith("]")) {
            return authority.isEmpty() ? null : authority;
        }
        for (int i = colon + 1; i < authority.length(); i++) {
            if (authority.charAt(i) < '0' || authority.charAt(i) > '9') {
                return null;
            }
        }
        return authority.substring(0, colon);
    }

    /** Percent-encodes bytes above 127. @return null if there is a space, a control character or a fragment */
    private static @Nullable String toAscii(String target) {
        StringBuilder encoded = null;
        for (int i = 0; i < target.length(); i++) {
            char c = target.charAt(i);
            if (c <= ' ' || c == 0x7f || c == '#') {
                return null;
            }
            if (c > 0x7f) {
                encoded = encoded == null ? new StringBuilder(target.substring(0, i)) : encoded;
                encoded.append('%').append(HEX.toHexDigits((byte) c));
            } else if (encoded != null) {
                encoded.append(c);
            }
        }
        return encoded == null ? target : encoded.toString();
    }

    /** RFC 3986, 5.2.4; as in browsers, {@code %2e} counts as a dot. */
    private static String resolveDotSegments(String path) {
        if (!path.contains("/.") && !path.contains("/%2")) {
            return path;
        }
        ArrayDeque<String> kept = new ArrayDeque<>();
        boolean endsWithDots = false;
        for (String segment : path.substring(1).split("/", -1)) {
            boolean parent = TWO_DOTS.matcher(segment).matches();
            endsWithDots = parent || DOT.matcher(segment).matches();
            if (parent) {
                kept.pollLast();
            } else if (!endsWithDots) {
                kept.add(segment);
            }
        }
        if (endsWithDots) {
            kept.add("");
        }
        return "/" + String.join("/", kept);
    }

    /** The path to compare with prefixes: escapes are decoded, except that an encoded slash separates nothing. */
    String routingPath() {
        return decode(false);
    }

    /** Whether a backend that decodes or splits the path differently could resolve it to one outside its prefix. */
    boolean hasHiddenParentSegment() {
        String decoded = decode(true);
        return decoded.contains("..") && HIDDEN_PARENT.matcher(decoded).find();
    }

    private String decode(boolean slashes) {
        if (path.indexOf('%') < 0) {
            return path;
        }
        StringBuilder decoded = new StringBuilder(path.length());
        int at = 0;
        while (at < path.length()) {
            int escaped = escapeAt(at);
            boolean taken = escaped >= 0 && (slashes || escaped != '/');
            decoded.append(taken ? (char) escaped : path.charAt(at));
            at += taken ? 3 : 1;
        }
        return decoded.toString();
    }

    /** @return the byte, or -1 if no escape starts here */
    private int escapeAt(int at) {
        boolean escape = path.charAt(at) == '%'
                && at + 2 < path.length()
                && HexFormat.isHexDigit(path.charAt(at + 1))
                && HexFormat.isHexDigit(path.charAt(at + 2));
        return escape ? HexFormat.fromHexDigits(path, at + 1, at + 3) : -1;
    }

    /** Removes as many segments as the prefix has, since the client may have escaped their characters. */
    RequestTarget withoutPrefix(String prefix) {
        int rest = 0;
        for (long segments = prefix.chars().filter(c -> c == '/').count(); segments > 0 && rest >= 0; segments--) {
            rest = path.indexOf('/', rest + 1);
        }
        return new RequestTarget(authority, hostname, rest < 0 ? "/" : path.substring(rest), query);
    }

    /** Returns the target in origin form. */
    String uri() {
        return query.isEmpty() ? path : path + query;
    }
}
