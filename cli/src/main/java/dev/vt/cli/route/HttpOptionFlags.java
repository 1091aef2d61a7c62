package dev.vt.cli.route;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.manifest.Sizes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags for the options of an HTTP route, shared by {@code vt routes create} and {@code update}. */
final class HttpOptionFlags {
    private static final String OFF = "off";

    @Option(
            names = "--strip-prefix",
            paramLabel = "BOOL",
            arity = "1",
            description = "Remove the path prefix before forwarding: true or false")
    private @Nullable Boolean stripPrefix;

    @Option(
            names = "--sticky",
            paramLabel = "BOOL",
            arity = "1",
            description = "Send each visitor to the same instance: true or false")
    private @Nullable Boolean sticky;

    @Option(
            names = "--compress",
            paramLabel = "BOOL",
            arity = "1",
            description = "Compress text responses with gzip: true or false")
    private @Nullable Boolean compress;

    @Option(
            names = "--http2",
            paramLabel = "BOOL",
            arity = "1",
            description = "Speak HTTP/2 to the process, as gRPC needs: true or false")
    private @Nullable Boolean http2;

    @Option(names = "--max-body", paramLabel = "SIZE", description = "Largest request body, for example 20Mi, or off")
    private @Nullable String maxBody;

    @Option(
            names = "--allow",
            paramLabel = "CIDR",
            split = ",",
            description = "Serve only these visitors' addresses, or off; replaces the list")
    private List<String> allow = List.of();

    @Option(
            names = "--redirect-to",
            paramLabel = "URL",
            description = "Redirect every request to this origin, for example https://example.com, or off")
    private @Nullable String redirectTo;

    @Mixin
    PasswordFlags password = new PasswordFlags();

    @Option(
            names = "--noindex",
            paramLabel = "BOOL",
            arity = "1",
            description = "Ask search engines not to index the responses: true or false")
    private @Nullable Boolean noindex;

    @Option(
            names = "--maintenance",
            paramLabel = "TEXT",
            description = "Answer every request with a maintenance page that shows this text")
    private @Nullable String maintenance;

    @Option(names = "--no-maintenance", description = "Remove the maintenance page")
    private boolean noMaintenance;

    /** Adds the options that were given, if any, to the body of a request. */
    void addTo(Map<String, Object> body) {
        Map<String, Object> options = new LinkedHashMap<>();
        put(options, "strip_prefix", stripPrefix);
        put(options, "sticky", sticky);
        put(options, "compress", compress);
        put(options, "http2", http2);
        put(options, "max_body_bytes", maxBody == null ? null : bytes(maxBody));
        put(options, "allow", allow.isEmpty() ? null : allow.equals(List.of(OFF)) ? List.of() : allow);
        put(options, "redirect_to", OFF.equals(redirectTo) ? "" : redirectTo);
        put(options, "password_sha256", password.hash());
        put(options, "noindex", noindex);
        put(options, "maintenance", switched("--maintenance", maintenance, "--no-maintenance", noMaintenance));
        if (!options.isEmpty()) {
            body.put("options", options);
        }
    }

    static @Nullable String switched(String onFlag, @Nullable String value, String offFlag, boolean off) {
        if (value != null && off) {
            throw invalid(onFlag + " and " + offFlag + " exclude each other", "use one of them");
        }
        if (value != null && value.isBlank()) {
            throw invalid(onFlag + " needs a text", onFlag + " 'Back at 14:00 UTC'");
        }
        return off ? "" : value;
    }

    private static Long bytes(String size) {
        return size.equals(OFF)
                ? 0
                : Sizes.parse(size)
                        .orElseThrow(() ->
                                invalid("--max-body must be a size or off, got '" + size + "'", "--max-body 20Mi"));
    }

    private static CliException invalid(String message, String hint) {
        return new CliException(CliError.usage("invalid_argument", message, hint));
    }

    private static void put(Map<String, Object> into, String name, @Nullable Object value) {
        if (value != null) {
            into.put(name, value);
        }
    }
}
