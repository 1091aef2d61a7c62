package dev.vt.control.postgres.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.net.URLDecoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The server and database that an import reads. */
public record ImportSource(String host, int port, String user, String password, String database, String sslMode) {
    /** Not {@code java.net.URI}, which refuses host names with an underscore, and quotes its input in errors. */
    private static final Pattern URL = Pattern.compile(
            "postgres(?:ql)?://(?<user>[^:@/]+)(?::(?<password>[^/]*))?@(?:\\[(?<ipv6>[0-9A-Fa-f:.]+)]|(?<host>\\w[\\w.-]*))"
                    + "(?::(?<port>\\d{1,5}))?(?:/(?<database>[^/?]*))?(?:\\?(?<query>.*))?");

    private static final Pattern SSL_MODE = Pattern.compile("sslmode=(disable|allow|prefer|require)");

    /** @throws ProblemException {@code invalid_argument}, without any part of the URL */
    public static ImportSource parse(String url) {
        Matcher parts = URL.matcher(url.strip());
        if (!parts.matches()) {
            throw invalid(
                    "must have the form postgres://USER:PASSWORD@HOST:PORT/DATABASE, with special characters percent-encoded");
        }
        Matcher sslMode = SSL_MODE.matcher(requireNonNullElse(parts.group("query"), "sslmode=prefer"));
        if (!sslMode.matches()) {
            throw invalid("may have only the parameter sslmode, with the value disable, allow, prefer or require");
        }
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
                sslMode.group(1));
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
