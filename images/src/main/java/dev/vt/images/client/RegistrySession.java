package dev.vt.images.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated requests of one pull or push, for one repository. Thread-safe. Each call makes one attempt and
 * throws {@link TransientRegistryException} for transient failures and {@link ImageException} for permanent ones.
 *
 * <p>A password is sent only in answer to a challenge, as Docker does: GHCR refuses an unsolicited one with 403 and no
 * challenge. A bearer token is for the built-in registry, and is sent with the first request.
 */
final class RegistrySession {
    private static final int MAX_REDIRECTS = 5;
    private static final int MIN_UPLOAD_BYTES_PER_SECOND = 32 << 10;
    private static final int MAX_ERROR_BYTES = 4 << 10;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_TOKEN_ANSWER = 64 << 10;
    private static final String DOCKER_HUB = "docker.io";
    private static final String DOCKER_HUB_API = "registry-1.docker.io";

    private final HttpClient http;
    private final RegistryOptions options;
    private final String host;
    private final String path;
    private final AddressGuard guard;
    private final RegistryCredentials credentials;
    private final boolean plainHttp;
    private final String scope;
    private volatile @Nullable String authorization;
    private volatile boolean pinged;
    private volatile boolean reached;

    /**
     * @param path the repository; empty for a session that only checks a login
     * @param actions the scope of requested tokens: {@code pull} or {@code pull,push}
     */
    RegistrySession(
            HttpClient http,
            RegistryOptions options,
            String host,
            String path,
            RegistryCredentials credentials,
            RegistryRoute route,
            String actions) {
        this.http = http;
        this.options = options;
        this.host = host;
        this.path = path;
        this.guard = route.guard();
        this.credentials = credentials;
        this.plainHttp = route.plainHttp() || options.plainHttpHosts().contains(host);
        this.scope = path.isEmpty() ? "" : "repository:" + path + ":" + actions;
        this.authorization = switch (credentials) {
            case RegistryCredentials.Anonymous _, RegistryCredentials.Basic _ -> null;
            case RegistryCredentials.Bearer bearer -> "Bearer " + new String(bearer.token(), StandardCharsets.UTF_8);
        };
    }

    /** @param rest of the path below the repository, for example {@code manifests/v1} */
    URI uri(String rest) {
        return URI.create(root() + path + "/" + rest);
    }

    /** The API root, which answers 200 to a valid login. */
    URI root() {
        String api = host.equals(DOCKER_HUB) ? DOCKER_HUB_API : host;
        return URI.create((plainHttp ? "http://" : "https://") + api + "/v2/");
    }

    /** The challenges that the API root gives to a request without credentials. */
    List<AuthChallenge> challenges() throws IOException, InterruptedException {
        return challenges(once("GET", root(), Map.of(), BodyPublishers.noBody(), null));
    }

    private static List<AuthChallenge> challenges(HttpResponse<InputStream> response) throws IOException {
        discard(response);
        return response.headers().allValues("WWW-Authenticate").stream()
                .map(AuthChallenge::parse)
                .toList();
    }

    RegistryHost registry() {
        return RegistryHost.of(root());
    }

    private boolean isAnonymous() {
        return credentials instanceof RegistryCredentials.Anonymous;
    }

    private ImageException unauthorized() {
        return isAnonymous() ? RegistryErrors.loginNeeded(registry()) : RegistryErrors.loginRejected(registry());
    }

    /** Sends a GET. The caller must close the body of the successful response. */
    HttpResponse<InputStream> get(URI uri, Map<String, String> headers) throws IOException, InterruptedException {
        return exchange("GET", uri, headers, BodyPublishers.noBody());
    }

    /**
     * Sends a request, following redirects for GET and HEAD. After a 401 it answers the challenge and retries once.
     *
     * @return a response with a status below 300, or 416
     */
    HttpResponse<InputStream> exchange(String method, URI uri, Map<String, String> headers, BodyPublisher body)
            throws IOException, InterruptedException {
        if (credentials instanceof RegistryCredentials.Basic && !pinged) {
            ping();
        }
        HttpResponse<InputStream> response = followingRedirects(method, uri, headers, body);
        if (isChallenge(response)) {
            String refused =
                    response.request().headers().firstValue("Authorization").orElse("");
            // Registries lock an account after a few wrong passwords, so a rejected one is not repeated.
            authorization = answer(challenges(response))
                    .filter(next -> !(next.startsWith("Basic ") && next.equals(refused)))
                    .orElseThrow(this::unauthorized);
            response = followingRedirects(method, uri, headers, body);
        }
        requireSuccess(response);
        return response;
    }

    /**
     * Asks the API root how to log in. The first real request cannot replace this: a registry may answer an anonymous
     * one with 403 or 404, or serve it under a lower rate limit.
     */
    private void ping() throws IOException, InterruptedException {
        HttpResponse<InputStream> response = once("GET", root(), Map.of(), BodyPublishers.noBody(), null);
        List<AuthChallenge> challenges = challenges(response);
        if (isChallenge(response)) {
            authorization = answer(challenges).orElse(null);
        }
        // After a temporary failure, the next attempt asks again.
        pinged = response.statusCode() < 500 && response.statusCode() != 429;
    }

    /** The target of a redirect must not choose the token service, which receives the password. */
    private boolean isChallenge(HttpResponse<InputStream> response) {
        return response.statusCode() == 401 && isOwnHost(response.uri());
    }

    /** Returns the next {@code Authorization} header; empty if there is none left to try. */
    private Optional<String> answer(List<AuthChallenge> challenges) throws IOException, InterruptedException {
        Optional<AuthChallenge> bearer =
                challenges.stream().filter(c -> c.scheme().equals("bearer")).findFirst();
        if (bearer.isPresent() && !(credentials instanceof RegistryCredentials.Bearer)) {
            return Optional.of("Bearer " + fetchToken(bearer.get()));
        }
        return credentials instanceof RegistryCredentials.Basic basic
                ? Optional.of(basicHeader(basic))
                : Optional.empty();
    }

    private HttpResponse<InputStream> followingRedirects(
            String method, URI first, Map<String, String> headers, BodyPublisher body)
            throws IOException, InterruptedException {
        URI uri = first;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            HttpResponse<InputStream> response =
                    once(method, uri, headers, body, isOwnHost(uri) ? authorization : null);
            int status = response.statusCode();
            boolean redirect = status >= 301 && status <= 308 && status != 304;
            if (!redirect || !(method.equals("GET") || method.equals("HEAD"))) {
                return response;
            }
            Optional<String> location = response.headers().firstValue("Location");
            discard(response);
            uri = resolve(uri, location.orElse(""));
        }
        throw new ImageException(ImageFailure.NETWORK, "the registry redirects more than " + MAX_REDIRECTS + " times");
    }

    /** @throws ImageException if the location is unusable, or would leave TLS for a host that is not listed */
    URI resolve(URI from, String location) {
        URI target;
        try {
            target = from.resolve(location);
        } catch (IllegalArgumentException e) {
            throw new ImageException(ImageFailure.NETWORK, "the registry redirects to an unusable address", e);
        }
        boolean mayBePlain = (plainHttp && sameHost(from, target))
                || options.plainHttpHosts().contains(target.getAuthority());
        if (location.isEmpty()
                || target.getHost() == null
                || target.getPort() > MAX_PORT
                || !isAllowedScheme(target, mayBePlain)) {
            throw new ImageException(ImageFailure.NETWORK, "the registry redirects to an address that is not allowed");
        }
        return target;
    }

    private static boolean isAllowedScheme(URI target, boolean plainAllowed) {
        return "https".equals(target.getScheme()) || (plainAllowed && "http".equals(target.getScheme()));
    }

    /** Credentials are sent only to the registry's own host. */
    private boolean isOwnHost(URI uri) {
        return sameHost(uri, root());
    }

    private static boolean sameHost(URI a, URI b) {
        return String.valueOf(a.getScheme()).equals(b.getScheme())
                && String.valueOf(a.getAuthority()).equalsIgnoreCase(b.getAuthority());
    }

    private HttpResponse<InputStream> once(
            String method,
            URI uri,
            Map<String, String> headers,
            BodyPublisher body,
            @Nullable String authorizationHeader)
            throws IOException, InterruptedException {
        guard.check(uri);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).method(method, body).timeout(timeout(body));
        headers.forEach(request::header);
        if (authorizationHeader != null) {
            request.header("Authorization", authorizationHeader);
        }
        try {
            HttpResponse<InputStream> response = http.send(request.build(), BodyHandlers.ofInputStream());
            reached = true;
            return response;
        } catch (IOException e) {
            throw RegistryErrors.noResponse(RegistryHost.of(uri), e, reached);
        }
    }

    /** The timeout runs until the response headers arrive, so it must cover the upload of the body. */
    private Duration timeout(BodyPublisher body) {
        return options.stallTimeout().plusSeconds(Math.max(0, body.contentLength()) / MIN_UPLOAD_BYTES_PER_SECOND);
    }

    private String fetchToken(AuthChallenge challenge) throws IOException, InterruptedException {
        String realm = challenge.parameters().getOrDefault("realm", "");
        List<String> query = new ArrayList<>();
        String service = challenge.parameters().get("service");
        if (service != null) {
            query.add("service=" + URLEncoder.encode(service, StandardCharsets.UTF_8));
        }
        if (!scope.isEmpty()) {
            query.add("scope=" + URLEncoder.encode(scope, StandardCharsets.UTF_8));
        }
        URI uri = resolve(root(), realm + (realm.contains("?") ? "&" : "?") + String.join("&", query));
        String basic = credentials instanceof RegistryCredentials.Basic b ? basicHeader(b) : null;
        HttpResponse<InputStream> response = once("GET", uri, Map.of(), BodyPublishers.noBody(), basic);
        // GHCR rejects a password with 403. Without a scope, nothing else can have been denied.
        if (response.statusCode() == 401 || (response.statusCode() == 403 && scope.isEmpty())) {
            discard(response);
            throw unauthorized();
        }
        requireSuccess(response);
        try (InputStream body = response.body()) {
            JsonNode answer = Json.parse(body.readNBytes(MAX_TOKEN_ANSWER));
            String token =
                    answer.path("token").asText(answer.path("access_token").asText(""));
            if (token.isEmpty() || token.chars().anyMatch(c -> c <= ' ' || c > '~')) {
                throw new ImageException(ImageFailure.AUTH, "the registry's token service returned no token");
            }
            return token;
        } catch (IllegalArgumentException e) {
            throw new ImageException(ImageFailure.AUTH, "the registry's token service returned an invalid response", e);
        }
    }

    private static String basicHeader(RegistryCredentials.Basic basic) {
        byte[] user = (basic.username() + ":").getBytes(StandardCharsets.UTF_8);
        byte[] pair = new byte[user.length + basic.password().length];
        System.arraycopy(user, 0, pair, 0, user.length);
        System.arraycopy(basic.password(), 0, pair, user.length, basic.password().length);
        return "Basic " + Base64.getEncoder().encodeToString(pair);
    }

    private void requireSuccess(HttpResponse<InputStream> response) throws IOException {
        int status = response.statusCode();
        if (status < 300 || status == 416) {
            return;
        }
        boolean write = !List.of("GET", "HEAD").contains(response.request().method());
        if (write && List.of(400, 403, 413).contains(status)) {
            throw RegistryErrors.writeRefused(registry(), status, errorMessage(response));
        }
        discard(response);
        switch (status) {
            case 401, 403 ->
                throw isAnonymous()
                        ? RegistryErrors.loginNeeded(registry())
                        : RegistryErrors.accessDenied(registry(), path);
            case 404 ->
                throw new ImageException(
                        ImageFailure.NOT_FOUND,
                        path.isEmpty()
                                ? registry() + " is not an image registry: it has no /v2/ API"
                                : "registry " + registry() + " lacks content of " + path);
            case 429 -> throw RegistryErrors.rateLimited(registry(), isAnonymous(), retryAfter(response));
            default -> {
                ImageException error = new ImageException(
                        ImageFailure.NETWORK, "registry " + registry() + " answered with HTTP status " + status);
                if (status == 408 || status >= 500) {
                    throw new TransientRegistryException(error);
                }
                throw error;
            }
        }
    }

    /** The registry's own explanation, such as an exceeded quota; empty if it gives none. */
    private String errorMessage(HttpResponse<InputStream> response) {
        try (InputStream body = new StallGuard(response.body(), options.stallTimeout())) {
            return Json.parse(body.readNBytes(MAX_ERROR_BYTES))
                    .at("/errors/0/message")
                    .asText("");
        } catch (IOException | IllegalArgumentException e) {
            return "";
        }
    }

    private static Optional<Duration> retryAfter(HttpResponse<?> response) {
        return response.headers().firstValue("Retry-After").flatMap(value -> {
            if (value.matches("\\d{1,9}")) {
                return Optional.of(Duration.ofSeconds(Long.parseLong(value)));
            }
            try {
                Instant until = ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME)
                        .toInstant();
                Duration wait = Duration.between(Instant.now(), until);
                return Optional.of(wait.isNegative() ? Duration.ZERO : wait);
            } catch (DateTimeException e) {
                return Optional.empty();
            }
        });
    }

    static void discard(HttpResponse<InputStream> response) throws IOException {
        response.body().close();
    }
}
