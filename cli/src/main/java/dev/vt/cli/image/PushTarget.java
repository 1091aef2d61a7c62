package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.images.ImageException;
import dev.vt.images.ImageLimits;
import dev.vt.images.ImageReference;
import dev.vt.images.OciDigest;
import dev.vt.images.Platform;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.RegistryHost;
import dev.vt.images.client.ImagePuller;
import dev.vt.images.client.ImagePusher;
import dev.vt.images.client.ImageResolver;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryOptions;
import dev.vt.images.client.RegistryRoute;
import dev.vt.images.client.RegistryTrust;
import dev.vt.images.client.Retries;
import dev.vt.images.layout.ImageLayout;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A registry to push to or pull from, with the trust and credentials for it. */
final class PushTarget {
    private static final String BUILT_IN_REALM = "vt";
    private static final RegistryOptions OPTIONS = RegistryOptions.withPlainHttp(Set.of());

    private final Session session;
    private final RegistryRoute route;
    /** Empty for the built-in registry, whose token is fetched for each push: it may expire during a long build. */
    private final Optional<RegistryCredentials> external;

    private PushTarget(Session session, RegistryRoute route, Optional<RegistryCredentials> external) {
        this.session = session;
        this.route = route;
        this.external = external;
    }

    /** @param name {@code repository[:tag]}; the user's namespace is prepended unless the name starts with that of the org */
    static ImageReference inBuiltIn(Session session, String name) {
        String org = session.target().org().str("name");
        // The org was just read from this server, so it is reachable.
        RegistryHost host = RegistryHost.of(URI.create(session.api().server()));
        // Without a dot or port, the host would be read as a part of a Docker Hub repository.
        String authority = host.toString().matches(".*[.:].*") ? host.toString() : host + ":" + host.port();
        return reference(authority + "/"
                + (name.startsWith(org + "/")
                        ? ""
                        : org + "/"
                                + BoundNamespace.prefix(session).orElseGet(() -> GrantedNamespace.prefix(session, org)))
                + name);
    }

    static ImageReference reference(String text) {
        try {
            ImageReference reference = ImageReference.parse(text);
            RegistryHost _ = reference.registry();
            return reference;
        } catch (IllegalArgumentException e) {
            throw LoginOptions.invalid(
                    "'" + text + "' is not an image reference: " + e.getMessage(),
                    "use NAME:TAG or HOST/REPOSITORY:TAG, with the name in lower case");
        }
    }

    static PushTarget of(Session session, RegistryHost host, LoginOptions login)
            throws IOException, InterruptedException {
        Optional<String> password = login.password(session);
        Optional<String> ca = login.caPem(session);
        Optional<String> serverCa = session.caFile().isPresent()
                ? Optional.of(
                        LoginOptions.certificates(session, session.caFile().get()))
                : Optional.empty();
        Optional<RegistryRoute> builtIn = builtInRoute(session, host, ca.or(() -> serverCa));
        RegistryRoute route = builtIn.orElseGet(() -> externalRoute(host, ca));
        if (password.isPresent()) {
            return new PushTarget(session, route, Optional.of(basic(String.valueOf(login.username), password.get())));
        }
        // A CA from the command line does not identify the cluster, so the token is not sent to an unknown host name.
        boolean trusted =
                builtIn.isPresent() && (ca.isEmpty() || serverUrl(session, host).isPresent());
        return new PushTarget(
                session, route, trusted ? Optional.empty() : Optional.of(RegistryCredentials.anonymous()));
    }

    private static Optional<URI> serverUrl(Session session, RegistryHost host) {
        return session.serverUrls().stream()
                .flatMap(PushTarget::url)
                .filter(url -> RegistryHost.of(url).equals(host))
                .findFirst();
    }

    private static Stream<URI> url(String text) {
        try {
            return Stream.of(URI.create(text)).filter(url -> url.getHost() != null);
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }

    /**
     * The host is the built-in registry if it is a server of the context. Under another name, it must answer in vt's realm, with a
     * certificate from the servers' CA or, for a development server, on loopback.
     */
    private static Optional<RegistryRoute> builtInRoute(Session session, RegistryHost host, Optional<String> ca)
            throws InterruptedException {
        RegistryTrust trust = ca.map(RegistryTrust::only).orElse(RegistryTrust.SYSTEM);
        Optional<URI> server = serverUrl(session, host);
        if (server.isPresent()) {
            session.publicApi().selectServer();
            return Optional.of(
                    RegistryRoute.unguarded("http".equals(server.get().getScheme()), trust));
        }
        boolean development = host.isLoopback() && session.server().startsWith("http://");
        if (!development && ca.isEmpty()) {
            return Optional.empty();
        }
        RegistryRoute route = RegistryRoute.unguarded(development, trust);
        return probe(host, route).filter(BUILT_IN_REALM::equals).map(realm -> route);
    }

    /** As in Docker, a registry on loopback may use plain HTTP. */
    private static RegistryRoute externalRoute(RegistryHost host, Optional<String> ca) {
        return RegistryRoute.unguarded(host.isLoopback() && ca.isEmpty(), RegistryTrust.systemAnd(ca.orElse("")));
    }

    /** Empty if the registry does not answer over this route; the push then reports why. */
    private static Optional<String> probe(RegistryHost host, RegistryRoute route) throws InterruptedException {
        try (RegistryClient client = new RegistryClient(OPTIONS, Retries.brief(wait -> {}))) {
            return client.realm(host, route);
        } catch (ImageException e) {
            return Optional.empty();
        }
    }

    /** @throws CliException with the cause and a fix */
    OciDigest push(ImageLayout image, ImageReference reference) throws IOException, InterruptedException {
        RegistryCredentials credentials = external.orElseGet(this::token);
        try (RegistryClient client = new RegistryClient(OPTIONS)) {
            return new ImagePusher(client, new PushProgress(session)).push(image, reference, credentials, route);
        } catch (ImageException e) {
            throw failure(e, fix(e, reference), "pushing " + reference);
        }
    }

    boolean isBuiltIn() {
        return external.isEmpty();
    }

    /** @throws ImageException if the registry does not deliver the image */
    void pull(ImageReference reference, ImagePuller into, Platform platform, String name)
            throws IOException, InterruptedException {
        try (RegistryClient client =
                isBuiltIn() ? new RegistryClient(OPTIONS) : new RegistryClient(OPTIONS, Retries.brief(wait -> {}))) {
            into.pull(client, client.repository(reference, external.orElseGet(this::token), route), platform, name);
        }
    }

    /** @throws ImageException if the registry has no such image */
    OciDigest digest(ImageReference reference, Platform platform) throws InterruptedException {
        try (RegistryClient client = new RegistryClient(OPTIONS)) {
            return new ImageResolver(client, ImageLimits.DEFAULT)
                    .resolve(client.repository(reference, external.orElseGet(this::token), route), platform)
                    .digest();
        }
    }

    private RegistryCredentials token() {
        String server = session.server();
        return basic(
                "vt",
                session.token()
                        .orElseThrow(() -> new CliException(CliError.of(
                                "auth",
                                3,
                                "not_logged_in",
                                "not signed in to " + server,
                                "vt auth login --server " + server))));
    }

    private static RegistryCredentials basic(String username, String password) {
        return new RegistryCredentials.Basic(username, password.getBytes(StandardCharsets.UTF_8));
    }

    /** The registry client's fixes are for pulls, which use the org's stored login. */
    private Optional<String> fix(ImageException e, ImageReference reference) {
        return switch (e.failure()) {
            case AUTH, RATE_LIMITED ->
                Optional.of(
                        external.isPresent()
                                ? "add --username USER --password-stdin"
                                : "push to " + reference.host()
                                        + "/ORG/NAME with a token that has releases:write in ORG;"
                                        + " see vt auth status");
            case UNTRUSTED_CERTIFICATE ->
                Optional.of(
                        external.isPresent()
                                ? "add --ca-file CA.pem"
                                : "vt context create NAME --server " + session.server() + " --ca-file FILE");
            case TLS -> e.fix().filter(fix -> !fix.contains("--plain-registries"));
            default -> e.fix();
        };
    }

    static CliException failure(ImageException e, Optional<String> fix, String activity) {
        return new CliException(
                CliError.of("failure", 1, "image_push_failed", String.valueOf(e.getMessage()), fix.orElse(null))
                        .withDetails(new Doc(Map.of("cause", e.failure().detail())))
                        .during(activity));
    }
}
