package dev.vt.api.node;

import java.net.URI;
import java.util.Set;

/**
 * A destination to which a node forwards workload logs, in addition to storing them. Written as {@code NAME=URL} or
 * {@code NAME=file}. It cannot contain credentials: those are secrets of an environment, with the destination's name as
 * their prefix.
 *
 * @param name also names its files on the node
 * @param host a name or an address, IPv6 without brackets; empty for a file
 * @param port 0 for a file
 * @param path the absolute OTLP path
 */
public record LogDestination(String name, Protocol protocol, boolean tls, String host, int port, String path) {
    /** The forwarding protocol. */
    public enum Protocol {
        /** OpenTelemetry logs over HTTP. */
        OTLP,
        /** RFC 5424 messages with a length prefix (RFC 6587 §3.4.1, RFC 5425). */
        SYSLOG,
        /** One JSON log record per line, over TCP. */
        LINES,
        /** One JSON log record per line, in a file on the node. */
        FILE
    }

    /** The accepted syntax, for help and error messages. */
    public static final String FORMS = "NAME=http[s]://HOST[:PORT][/PATH] for OTLP, NAME=syslog[+tls]://HOST:PORT,"
            + " NAME=tcp[+tls]://HOST:PORT for JSON lines, or NAME=file";

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final String OTLP_PATH = "/v1/logs";
    private static final Set<String> SCHEMES = Set.of("http", "https", "syslog", "syslog+tls", "tcp", "tcp+tls");

    /** @throws IllegalArgumentException if the text matches none of {@link #FORMS} */
    public static LogDestination parse(String text) {
        int equals = text.indexOf('=');
        String name = text.substring(0, Math.max(0, equals));
        String where = text.substring(equals + 1);
        if (!name.matches("[a-z][a-z0-9-]{0,31}")) {
            throw new IllegalArgumentException("a log destination needs a valid name: " + FORMS);
        }
        if (where.equals("file")) {
            return new LogDestination(name, Protocol.FILE, false, "", 0, "");
        }
        URI uri = URI.create(where);
        String scheme = String.valueOf(uri.getScheme());
        boolean http = scheme.startsWith("http");
        if (!SCHEMES.contains(scheme)
                || uri.getHost() == null
                || uri.getRawUserInfo() != null
                || uri.getRawQuery() != null
                || uri.getRawFragment() != null
                || uri.getPort() > 65_535
                || (!http && (uri.getPort() < 1 || !uri.getRawPath().isEmpty()))) {
            throw new IllegalArgumentException("a log destination must be " + FORMS);
        }
        boolean tls = scheme.equals("https") || scheme.endsWith("+tls");
        return new LogDestination(
                name,
                http ? Protocol.OTLP : scheme.startsWith("syslog") ? Protocol.SYSLOG : Protocol.LINES,
                tls,
                uri.getHost().replaceAll("[\\[\\]]", ""),
                uri.getPort() > 0 ? uri.getPort() : tls ? HTTPS_PORT : HTTP_PORT,
                uri.getRawPath().length() < 2 ? OTLP_PATH : uri.getRawPath());
    }
}
