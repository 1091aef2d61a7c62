package dev.vt.cli.http;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonReader;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.shell.Interrupts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * The client of the control plane's HTTP API. It sends and receives JSON, converts problem documents to
 * {@link CliException}, and retries requests that are safe to retry. It fails over to the next server when one is
 * unreachable or unavailable.
 */
public final class ApiClient {
    private static final int TRIES = 4;
    private static final int MAX_LIST_ITEMS = 10_000;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** With several servers, a dead or paused one must not delay every command for long. */
    private static final Duration FAILOVER_CONNECT_TIMEOUT = Duration.ofMillis(2500);

    private static final Duration FAILOVER_HANDSHAKE_TIMEOUT = Duration.ofSeconds(4);

    /** Only a request that follows at once reuses a connection. After a pause, a handshake detects a paused server sooner. */
    private static final Duration MAX_IDLE = Duration.ofMillis(300);

    private static final Duration STREAM_READ_TIMEOUT = Duration.ofSeconds(30);
    private static final long FIRST_PAUSE_MILLIS = 500;
    private static final long MAX_PAUSE_MILLIS = 8_000;

    private static final String BINARY = "application/octet-stream";

    private record Body(String contentType, byte[] content) {}

    private final Connection connection;
    private final int tries;
    private final Runnable beforeChange;
    private final SpareLink spare;
    private long lastEventId;

    /**
     * The connection settings of a client.
     *
     * @param servers the server URLs
     * @param timeout the read timeout of a request
     * @param debug receives one line per request, without headers or bodies
     */
    public record Connection(
            Servers servers,
            TokenSource token,
            Duration timeout,
            @Nullable SSLContext tls,
            @Nullable PrintStream debug,
            Consumer<String> warnings,
            Interrupts interrupts) {}

    /** Supplies the bearer token of each request, or null for public endpoints only. */
    @FunctionalInterface
    public interface TokenSource {
        @Nullable
        String get();
    }

    public ApiClient(Connection connection) {
        this(connection, TRIES, () -> {}, new SpareLink(MAX_IDLE));
    }

    private ApiClient(Connection connection, int tries, Runnable beforeChange, SpareLink spare) {
        this.connection = connection;
        this.tries = tries;
        this.beforeChange = beforeChange;
        this.spare = spare;
    }

    /** Returns a copy of this client that does not retry. */
    public ApiClient once() {
        return new ApiClient(connection, 1, beforeChange, spare);
    }

    /** Returns a copy of this client that runs {@code action} before every mutation. */
    public ApiClient beforeEachChange(Runnable action) {
        return new ApiClient(connection, tries, action, spare);
    }

    /** Returns the URL of the server in use. */
    public String server() {
        return connection.servers().current();
    }

    public @Nullable String token() {
        return connection.token().get();
    }

    public @Nullable SSLContext tls() {
        return connection.tls();
    }

    /** Returns the highest event ID seen in a response; 0 before the first response. */
    public long lastEventId() {
        return lastEventId;
    }

    /** @param query alternating names and values; parameters with an empty value are omitted */
    public static String path(String path, String... query) {
        StringBuilder out = new StringBuilder(path);
        char separator = path.indexOf('?') < 0 ? '?' : '&';
        for (int i = 0; i < query.length; i += 2) {
            if (!query[i + 1].isEmpty()) {
                out.append(separator)
                        .append(query[i])
                        .append('=')
                        .append(URLEncoder.encode(query[i + 1], StandardCharsets.UTF_8));
                separator = '&';
            }
        }
        return out.toString();
    }

    public Doc get(String path, String activity) {
        return call("GET", path, null, null, null, true, activity);
    }

    /** Fetches all pages of a list, and warns if it has more than {@link #MAX_LIST_ITEMS}. */
    public List<Doc> list(String path, String activity) {
        List<Doc> items = new ArrayList<>();
        String cursor = "";
        do {
            Doc content = get(path(path, "limit", "200", "cursor", cursor), activity);
            items.addAll(content.list("items"));
            cursor = content.str("next_cursor");
        } while (!cursor.isEmpty() && items.size() < MAX_LIST_ITEMS);
        if (!cursor.isEmpty()) {
            connection
                    .warnings()
                    .accept("warning: the list is incomplete; only its first " + items.size() + " items were read");
        }
        return items;
    }

    /** @param body a Map or Doc, or null for none */
    public Doc mutate(String method, String path, @Nullable Object body, String idempotencyKey, String activity) {
        beforeChange.run();
        return call(method, path, body, idempotencyKey, null, true, activity);
    }

    /** Like {@link #mutate}, but fails unless the resource is still at this version. */
    public Doc mutateIf(long version, String method, String path, Object body, String idempotencyKey, String activity) {
        beforeChange.run();
        return call(method, path, body, idempotencyKey, "\"" + version + "\"", true, activity);
    }

    /** Sends a POST request that changes nothing, such as a plan or a preview. */
    public Doc query(String path, Object body, String activity) {
        return call("POST", path, body, null, null, true, activity);
    }

    /** Sends bytes in a POST request that is safe to repeat. */
    public Doc upload(String path, byte[] content, String activity) {
        return call("POST", path, new Body(BINARY, content), null, null, true, activity);
    }

    /**
     * Requests a file. The caller reads and closes the response; its body throws if it ends early.
     *
     * @param readTimeout includes the time that the server needs to prepare the file
     */
    public Http.Response download(String path, Duration readTimeout, String activity) {
        try {
            Http.Response response = open("GET", path, null, BINARY, readTimeout);
            debug("GET", path, response.status());
            if (response.status() < 300) {
                return response;
            }
            try (response) {
                throw new CliException(CliError.fromProblem(response.status(), problem(response.readAll()), activity));
            }
        } catch (IOException e) {
            throw new CliException(failure(e).during(activity));
        }
    }

    /** Sends an arbitrary request. It is retried only if it is a GET or has an idempotency key. */
    public Doc raw(
            String method, String path, @Nullable Object body, @Nullable String idempotencyKey, String activity) {
        return call(method, path, body, idempotencyKey, null, "GET".equals(method) || idempotencyKey != null, activity);
    }

    /** Returns the response headers, whatever the status. Does not retry. */
    public Map<String, String> headers(String path) throws IOException {
        try (Http.Response response = open("GET", path, null, "application/json", connection.timeout())) {
            return response.headers();
        }
    }

    /** Finds a reachable server before another HTTP client connects to the API's name. */
    public void selectServer() {
        if (connection.servers().size() > 1) {
            get("/v1/version", "finding a server");
        }
    }

    /** Sends a POST request that must not be retried automatically, such as a sign-in, poll or token refresh. */
    public Doc post(String path, Object body, String activity) {
        return call("POST", path, body, null, null, false, activity);
    }

    private Doc call(
            String method,
            String path,
            @Nullable Object body,
            @Nullable String idempotencyKey,
            @Nullable String ifMatch,
            boolean safe,
            String activity) {
        Body bytes = encode(body);
        int unreachable = 0;
        for (int attempt = 1; ; attempt++) {
            CliError failure;
            try (Http.Response response = exchange(
                    method, path, bytes, idempotencyKey, ifMatch, "application/json", connection.timeout(), safe)) {
                byte[] content = response.readAll();
                debug(method, path, response.status());
                if (response.status() < 300) {
                    if (response.headers().get("vt-servers") instanceof String urls) {
                        connection.servers().report(urls);
                    }
                    if (response.headers().get("vt-event-id") instanceof String id) {
                        lastEventId = Math.max(lastEventId, Long.parseLong(id));
                    }
                    return content.length == 0 ? Doc.NULL : document(response, content, activity);
                }
                failure = CliError.fromProblem(response.status(), problem(content), activity);
                if (response.status() == 503) {
                    connection.servers().advance();
                }
            } catch (IOException e) {
                failure = failure(e).during(activity);
                connection.servers().advance();
                // A request that was never sent can always go to another server. Try every server before backing off.
                boolean elsewhere = safe || e instanceof ConnectException;
                if (failure.retryable()
                        && elsewhere
                        && ++unreachable < connection.servers().size()) {
                    attempt--;
                    continue;
                }
            }
            unreachable = 0;
            if (!failure.retryable() || !safe || attempt >= tries) {
                throw new CliException(failure);
            }
            Long after = failure.retryAfterSeconds();
            long millis = after == null ? FIRST_PAUSE_MILLIS << (attempt - 1) : after * 1000;
            if (!connection
                    .interrupts()
                    .pause(Duration.ofMillis(Math.clamp(millis, FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS)))) {
                throw new CliException(CliError.interrupted().during(activity));
            }
        }
    }

    /**
     * Reads a stream of JSON lines until the server closes it or the consumer stops it.
     *
     * @param lines receives each object; returns false to stop
     * @return whether the consumer stopped the stream
     * @throws IOException if the connection is lost
     */
    public boolean stream(String path, String activity, LineConsumer lines) throws IOException {
        return stream(path, activity, STREAM_READ_TIMEOUT, lines);
    }

    /** @param readTimeout the read timeout, after which the connection is considered lost */
    public boolean stream(String path, String activity, Duration readTimeout, LineConsumer lines) throws IOException {
        return stream("GET", path, null, activity, readTimeout, lines);
    }

    /** Like the other {@code stream}, for a request with a body. It is never retried. */
    public boolean stream(
            String method,
            String path,
            @Nullable Object body,
            String activity,
            Duration readTimeout,
            LineConsumer lines)
            throws IOException {
        try (Http.Response response = open(method, path, encode(body), "application/x-ndjson", readTimeout)) {
            debug(method, path, response.status());
            if (response.status() == 503) {
                // For example a server that is cut off from the leader; another one may serve the stream.
                connection.servers().advance();
            }
            if (response.status() >= 300) {
                throw new CliException(CliError.fromProblem(response.status(), problem(response.readAll()), activity));
            }
            BufferedReader reader = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (!line.isBlank() && !lines.accept(JsonReader.read(line.getBytes(StandardCharsets.UTF_8)))) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            connection.servers().advance();
            throw e;
        }
    }

    /** Receives the objects of a stream. */
    @FunctionalInterface
    public interface LineConsumer {
        boolean accept(Doc line) throws IOException;
    }

    private static @Nullable Body encode(@Nullable Object body) {
        return switch (body) {
            case null -> null;
            case Body encoded -> encoded;
            default -> new Body("application/json", JsonWriter.line(body).getBytes(StandardCharsets.UTF_8));
        };
    }

    /** Sends a request once, to the first server that accepts a connection. */
    private Http.Response open(String method, String path, @Nullable Body body, String accept, Duration readTimeout)
            throws IOException {
        for (int left = connection.servers().size() - 1; ; left--) {
            try {
                return exchange(method, path, body, null, null, accept, readTimeout, false);
            } catch (ConnectException e) {
                if (left == 0) {
                    throw e;
                }
                connection.servers().advance();
            }
        }
    }

    private Http.Response exchange(
            String method,
            String path,
            @Nullable Body body,
            @Nullable String idempotencyKey,
            @Nullable String ifMatch,
            String accept,
            Duration readTimeout,
            boolean repeatable)
            throws IOException {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Accept", accept + ", application/problem+json");
        String token = connection.token().get();
        if (token != null) {
            headers.put("Authorization", "Bearer " + token);
        }
        if (body != null) {
            headers.put("Content-Type", body.contentType());
        }
        if (idempotencyKey != null) {
            headers.put("Idempotency-Key", idempotencyKey);
        }
        if (ifMatch != null) {
            headers.put("If-Match", ifMatch);
        }
        if (lastEventId > 0) {
            headers.put("Vt-Min-Event-Id", Long.toString(lastEventId));
        }
        Servers.Target target = connection.servers().target();
        URI uri;
        try {
            uri = URI.create(target.url());
        } catch (IllegalArgumentException e) {
            throw badServer();
        }
        try {
            uri = URI.create(uri + path);
        } catch (IllegalArgumentException e) {
            throw new CliException(CliError.usage(
                    "invalid_argument", "a name or ID contains an invalid character: " + path, "check the arguments"));
        }
        if (uri.getHost() == null) {
            throw badServer();
        }
        boolean failsOver = connection.servers().size() > 1;
        if (failsOver && target.address() != null) {
            PinnedAddresses.pin(uri.getHost(), target.address());
        }
        try {
            return Http.send(
                    new Http.Request(method, uri, headers, body == null ? null : body.content(), target.address()),
                    failsOver ? FAILOVER_CONNECT_TIMEOUT : CONNECT_TIMEOUT,
                    failsOver ? FAILOVER_HANDSHAKE_TIMEOUT : readTimeout,
                    readTimeout,
                    connection.tls(),
                    connection.interrupts(),
                    repeatable && "https".equals(uri.getScheme()) ? spare : null);
        } catch (SSLHandshakeException e) {
            if (!connection.servers().isDiscovered()) {
                throw e;
            }
            // The user did not choose this server, so its certificate is no reason to stop or to sign in again.
            ConnectException unsent = new ConnectException("no server with a trusted certificate responds");
            unsent.initCause(e);
            throw unsent;
        }
    }

    private CliException badServer() {
        return new CliException(CliError.usage(
                "invalid_argument",
                "'" + server() + "' is not a valid server URL",
                "use a URL such as --server https://vt.example.com"));
    }

    /** @throws IOException if the response is not JSON and a retry or another server may succeed */
    private Doc document(Http.Response response, byte[] content, String activity) throws IOException {
        try {
            return JsonReader.read(content);
        } catch (IOException e) {
            if (response.headers().getOrDefault("content-type", "").contains("json")
                    || connection.servers().size() > 1) {
                throw e;
            }
            throw new CliException(CliError.usage(
                            "invalid_argument",
                            server() + " did not respond with JSON",
                            "check that this is a vt server, and that the path starts with /v1/")
                    .during(activity));
        }
    }

    private static Doc problem(byte[] content) {
        try {
            return JsonReader.read(content);
        } catch (IOException notJson) {
            return Doc.NULL;
        }
    }

    private CliError failure(IOException e) {
        if (connection.interrupts().raised()) {
            return CliError.interrupted();
        }
        String text = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        if (e instanceof SSLException) {
            return CliError.of(
                    "auth",
                    3,
                    "tls_untrusted",
                    "cannot establish a trusted TLS connection to " + server() + ": " + text,
                    "vt login " + server() + " --ca-file FILE, or with the --fingerprint that vt setup prints");
        }
        return CliError.network("cannot reach " + connection.servers() + ": " + text);
    }

    private void debug(String method, String path, int status) {
        PrintStream debug = connection.debug();
        if (debug != null) {
            debug.println("debug: " + method + " " + path + " -> " + status);
        }
    }
}
