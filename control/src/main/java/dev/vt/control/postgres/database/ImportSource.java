package dev.vt.control.postgres.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What an import reads: a server, or a dump file that a client has stored in the instance.
 *
 * @param options the server's command-line options, by which Neon can select an endpoint
 * @param upload identifies the file; empty for a server
 * @param schemas empty for all except those that only serve a provider
 */
public record ImportSource(
        String host,
        int port,
        String user,
        String password,
        String database,
        String sslMode,
        @OmitEmpty String channelBinding,
        @OmitEmpty String options,
        @OmitEmpty String upload,
        @OmitEmpty List<String> schemas,
        @OmitEmpty List<String> excludedSchemas) {
    /** Not {@code java.net.URI}, which refuses host names with an underscore, and quotes its input in errors. */
    private static final Pattern URL = Pattern.compile(
            "postgres(?:ql)?://(?<user>[^:@/]+)(?::(?<password>[^/]*))?@(?:\\[(?<ipv6>[0-9A-Fa-f:.]+)]|(?<host>\\w[\\w.-]*))"
                    + "(?::(?<port>\\d{1,5}))?(?:/(?<database>[^/?]*))?(?:\\?(?<query>.*))?");

    /** A URL as dashboards and .env files show it. */
    private static final Pattern PASTED = Pattern.compile("(?:psql +|(?:export +)?\\w+=)?([\"']?)(.*)\\1");

    /** Parameters that only configure an app's driver or pool. */
    private static final Set<String> IGNORED = Set.of(
            "application_name", "connect_timeout", "connection_limit", "pgbouncer", "pool_timeout", "schema", "supa");

    public static ImportSource uploaded(String upload) {
        return new ImportSource("", 0, "", "", "", "", "", "", upload, List.of(), List.of());
    }

    public ImportSource selecting(List<String> only, List<String> excluded) {
        return new ImportSource(
                host, port, user, password, database, sslMode, channelBinding, options, upload, only, excluded);
    }

    /** Returns the variables for {@code import.sh}. */
    public Map<String, String> variables() {
        return Map.ofEntries(
                Map.entry("SOURCE_HOST", host),
                Map.entry("SOURCE_PORT", Integer.toString(port)),
                Map.entry("SOURCE_USER", user),
                Map.entry("SOURCE_PASSWORD", password),
                Map.entry("SOURCE_DATABASE", database),
                Map.entry("SOURCE_SSLMODE", sslMode),
                Map.entry("SOURCE_CHANNEL_BINDING", channelBinding),
                Map.entry("SOURCE_OPTIONS", options),
                Map.entry("UPLOAD", upload),
                Map.entry("ONLY_SCHEMAS", String.join("\n", schemas)),
                Map.entry("EXCLUDE_SCHEMAS", String.join("\n", excludedSchemas)));
    }

    /** @throws ProblemException {@code invalid_argument}, without any part of the URL */
    public static ImportSource parse(String url) {
        Matcher pasted = PASTED.matcher(url.strip());
        Matcher parts = URL.matcher(pasted.matches() ? pasted.group(2) : "");
        if (!parts.matches()) {
            throw invalid(
                    "must have the form postgres://USER:PASSWORD@HOST:PORT/DATABASE, with special characters percent-encoded");
        }
        Map<String, String> parameters = parameters(requireNonNullElse(parts.group("query"), ""));
        int port = parts.group("port") == null ? Database.PORT : Integer.parseInt(parts.group("port"));
        if (port < 1 || port > 65_535) {
            throw invalid("must have a port from 1 to 65535");
        }
        String user = decode(parts.group("user"));
        String database = decode(parts.group("database"));
        return new ImportSource(
                parts.group("host") == null ? parts.group("ipv6") : parts.group("host"),
                port,
                user,
                decode(parts.group("password")),
                database.isEmpty() ? user : database,
                parameters.getOrDefault("sslmode", "prefer"),
                parameters.getOrDefault("channel_binding", ""),
                parameters.getOrDefault("options", ""),
                "",
                List.of(),
                List.of());
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> parameters = new HashMap<>();
        for (String pair : query.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            String value = parts.length == 2 ? decode(parts[1]) : "";
            boolean valid = switch (parts[0]) {
                case "sslmode" -> value.matches("disable|allow|prefer|require");
                case "channel_binding" -> value.matches("disable|prefer|require");
                case "options", "" -> true;
                default -> IGNORED.contains(parts[0]);
            };
            if (!valid) {
                throw invalid("may have only the parameters sslmode (disable, allow, prefer or require),"
                        + " channel_binding and options");
            }
            parameters.put(parts[0], value);
        }
        return parameters;
    }

    private static String decode(@Nullable String part) {
        try {
            String text = URLDecoder.decode(requireNonNullElse(part, "").replace("+", "%2B"), UTF_8);
            if (text.indexOf(0) >= 0) {
                throw invalid("must not contain a NUL character");
            }
            return text;
        } catch (IllegalArgumentException quotesTheInput) {
            throw invalid("has a % that two hexadecimal digits do not follow; write it as %25");
        }
    }

    private static ProblemException invalid(String rule) {
        return new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, "the URL " + rule));
    }

    @Override
    public String toString() {
        return "ImportSource[redacted]";
    }
}
