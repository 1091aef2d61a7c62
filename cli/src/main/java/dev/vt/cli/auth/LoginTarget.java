package dev.vt.cli.auth;

import dev.vt.cli.config.Settings;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code vt login} that name a server and its CA. They become the current context. */
final class LoginTarget {
    private static final int DEFAULT_PORT = 8440;
    private static final int MAX_NAME = 28;

    @Parameters(
            arity = "0..1",
            paramLabel = "SERVER",
            description = "API URL, or a host name for port 8440; it becomes the current context")
    private @Nullable String server;

    @Option(
            names = "--fingerprint",
            paramLabel = "SHA256",
            description = "Trust the cluster CA with this fingerprint, which vt setup prints")
    private @Nullable String fingerprint;

    @Option(names = "--ca-file", paramLabel = "FILE", description = "Trust the CA in this PEM file")
    private @Nullable String caFile;

    /**
     * Makes the session use this server. The caller saves the settings once the sign-in has succeeded.
     *
     * @return the name of the context; empty if none of the arguments was given
     */
    Optional<String> select(Session session) throws IOException, GeneralSecurityException {
        if (server == null && fingerprint == null && caFile == null) {
            return Optional.empty();
        }
        URI url = url(server == null ? session.server() : server);
        Settings settings = session.settings();
        String name = Objects.requireNonNullElseGet(session.globals().context, () -> contextName(settings, url));
        if (!name.matches("[a-z0-9-]{1,32}")) {
            throw invalid("a context name must be 1 to 32 lower-case letters, digits or dashes", "omit --context");
        }
        Map<String, String> fields = new TreeMap<>(settings.context(name)
                .filter(known -> url.toString().equals(known.get("server")))
                .orElse(Map.of()));
        fields.put("server", url.toString());
        String org = session.target().flag("org");
        if (org != null) {
            fields.put("org", org);
        }
        ca(session, url)
                .ifPresent(pem -> fields.put("ca_file", settings.storeCa(pem).toString()));
        settings.contexts().put(name, fields);
        settings.use(name);
        session.globals().context = name;
        if (server != null) {
            session.globals().server = url.toString();
        }
        return Optional.of(name);
    }

    private Optional<String> ca(Session session, URI url) throws IOException, GeneralSecurityException {
        if (fingerprint == null && caFile == null) {
            return Optional.empty();
        }
        if (fingerprint != null && caFile != null) {
            throw invalid("--fingerprint cannot be combined with --ca-file", "give one of them");
        }
        if (!url.getScheme().equals("https")) {
            throw invalid(url + " does not use TLS, so it has no CA", "use an https:// URL");
        }
        if (!session.shell().env().getOrDefault("VT_CA_FILE", "").isEmpty()) {
            throw invalid("VT_CA_FILE is set, and would override this CA", "unset VT_CA_FILE");
        }
        return Optional.of(
                fingerprint != null
                        ? ServerCa.byFingerprint(url, fingerprint)
                        : ServerCa.fromFile(
                                session.shell().workingDirectory().resolve(Objects.requireNonNull(caFile))));
    }

    /** Drops a path, so that an address copied from the browser works. */
    static URI url(String text) {
        try {
            boolean bare = !text.contains("://");
            URI given = new URI(bare ? "https://" + text.strip() : text.strip());
            String scheme = Objects.toString(given.getScheme()).toLowerCase(Locale.ROOT);
            if (given.getHost() == null || !scheme.matches("https?")) {
                throw new URISyntaxException("", "no host");
            }
            int port = bare && given.getPort() < 0 ? DEFAULT_PORT : given.getPort();
            return new URI(scheme, null, given.getHost().toLowerCase(Locale.ROOT), port, null, null, null);
        } catch (URISyntaxException e) {
            throw invalid("the server is neither a URL nor a host name", "vt login https://vt.example.com:8440");
        }
    }

    /** Reuses the context of this server. A new name never replaces the context of another server. */
    private static String contextName(Settings settings, URI url) {
        for (Map.Entry<String, Map<String, String>> known : settings.contexts().entrySet()) {
            if (url.toString().equals(known.getValue().get("server"))) {
                return known.getKey();
            }
        }
        String host = url.getHost().replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        String base = host.substring(0, Math.min(host.length(), MAX_NAME));
        String name = base;
        for (int number = 2; settings.contexts().containsKey(name); number++) {
            name = base + "-" + number;
        }
        return name;
    }

    private static CliException invalid(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }
}
