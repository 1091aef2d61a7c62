package dev.vt.control.framework.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards a request to the leader with the client's token, idempotency key and preconditions, so that the leader
 * handles it like a direct request. Thread-safe.
 */
final class Forwarder implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Forwarder.class);
    /** Marks a request that must not be forwarded again. */
    static final String FORWARDED = "vt-forwarded";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LEADER_CHECK = Duration.ofMillis(500);
    /** How long a replaced leader may still take to respond, for example to the request that transferred its leadership. */
    private static final Duration REPLACED_GRACE = Duration.ofSeconds(3);

    private static final List<String> FORWARDED_HEADERS = List.of(
            "authorization",
            "cookie",
            "x-csrf-token",
            "accept",
            "content-type",
            "idempotency-key",
            "if-match",
            "vt-consistency",
            "vt-min-event-id",
            "user-agent");

    private final ClusterRole role;
    private final HttpLimits limits;
    private final HttpClient client;

    /** @param tls trusts the cluster CA; null for plain HTTP */
    Forwarder(ClusterRole role, HttpLimits limits, @Nullable SSLContext tls) {
        this.role = role;
        this.limits = limits;
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        if (tls != null) {
            builder.sslContext(tls);
        }
        this.client = builder.build();
    }

    /**
     * Returns the leader's response, whose body the caller must close, or empty if this server has become the leader in
     * the meantime.
     *
     * @param target the path and query as received
     * @throws ProblemException {@code no_leader} if none was found in time, {@code commit_unknown} if the
     *     connection to the leader was lost after the request was sent
     */
    Optional<HttpResponse<InputStream>> send(
            HttpMethod method, String target, Map<String, String> headers, String requestId, byte[] body)
            throws InterruptedException {
        long deadline = System.nanoTime() + limits.leaderWait().toNanos();
        boolean lookedOnce = false;
        while (!lookedOnce || System.nanoTime() < deadline) {
            lookedOnce = true;
            if (role.executes()) {
                return Optional.empty();
            }
            Optional<URI> leader = headers.containsKey(FORWARDED) ? Optional.empty() : role.leader();
            if (leader.isPresent()) {
                Optional<HttpResponse<InputStream>> answer =
                        attempt(leader.get(), request(leader.get(), method, target, headers, requestId, body), method);
                if (answer.isPresent()) {
                    return answer;
                }
            }
            if (headers.containsKey(FORWARDED)) {
                break;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new ProblemException(Problem.of(ErrorCode.NO_LEADER, "the cluster currently has no leader"));
    }

    private static HttpRequest request(
            URI leader, HttpMethod method, String target, Map<String, String> headers, String requestId, byte[] body) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(leader.resolve(target))
                .timeout(RESPONSE_TIMEOUT)
                .method(
                        method.name(),
                        body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body))
                .header("x-request-id", requestId)
                .header(FORWARDED, "1");
        FORWARDED_HEADERS.forEach(name -> {
            String value = headers.get(name);
            if (value != null) {
                builder.header(name, value);
            }
        });
        // The leader compares Origin with its own Host, so a request from this server's console gets the leader's
        // origin. Any other origin is dropped, which fails the leader's CSRF check.
        String scheme = leader.getScheme() + "://";
        if (headers.containsKey("host") && (scheme + headers.get("host")).equals(headers.get("origin"))) {
            builder.header("origin", scheme + hostHeader(leader));
        }
        return builder.build();
    }

    /** Returns the Host header that the HTTP client sends, which omits a default port. */
    private static String hostHeader(URI server) {
        int defaultPort = "https".equals(server.getScheme()) ? 443 : 80;
        return server.getPort() == defaultPort ? server.getHost() : server.getRawAuthority();
    }

    /** Returns empty if it is safe to send the request again. */
    private Optional<HttpResponse<InputStream>> attempt(URI leader, HttpRequest request, HttpMethod method)
            throws InterruptedException {
        try {
            HttpResponse<InputStream> answer = exchange(leader, request);
            return answer.statusCode() == 503 && isNoLeader(answer) ? Optional.empty() : Optional.of(answer);
        } catch (ConnectException | HttpConnectTimeoutException e) {
            log.debug("cannot reach the leader leader={}", request.uri().getAuthority(), e);
            return Optional.empty();
        } catch (IOException e) {
            log.info(
                    "lost the connection to the leader during a request leader={}",
                    request.uri().getAuthority(),
                    e);
            if (method == HttpMethod.GET) {
                return Optional.empty();
            }
            throw new ProblemException(
                    Problem.of(ErrorCode.COMMIT_UNKNOWN, "the connection to the leader was lost before it responded")
                            .withHint("retry with the same Idempotency-Key to learn the outcome"));
        }
    }

    /**
     * Sends the request, and gives up soon after another server has become the leader. A pooled connection to a host that
     * lost power reports nothing, so the request would otherwise wait for its timeout.
     */
    private HttpResponse<InputStream> exchange(URI leader, HttpRequest request)
            throws IOException, InterruptedException {
        Future<HttpResponse<InputStream>> pending =
                client.sendAsync(request, HttpResponse.BodyHandlers.ofInputStream());
        try {
            Duration replacedFor = Duration.ZERO;
            while (replacedFor.compareTo(REPLACED_GRACE) < 0) {
                try {
                    return pending.get(LEADER_CHECK.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    boolean replaced =
                            role.executes() || !role.leader().orElse(leader).equals(leader);
                    replacedFor = replaced ? replacedFor.plus(LEADER_CHECK) : Duration.ZERO;
                }
            }
            throw new IOException("the leader was replaced and has not responded");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        } finally {
            if (!pending.isDone()) {
                pending.cancel(true);
            }
        }
    }

    /** Converts the leader's 503 response, keeping its code, detail, hint and details. */
    static Problem problemOf(JsonNode refusal) {
        // The image registry has its own error format.
        String fallback = refusal.path("errors").path(0).path("message").asText("the leader is currently unavailable");
        Map<String, Object> details = new HashMap<>();
        refusal.path("details").properties().forEach(entry -> {
            if (!entry.getValue().isNull()) {
                details.put(entry.getKey(), entry.getValue());
            }
        });
        if (refusal.path("retry_after_seconds").isNumber()) {
            details.put(
                    "retry_after_seconds", refusal.path("retry_after_seconds").longValue());
        }
        return new Problem(
                ErrorCode.of(refusal.path("code").asText()).orElse(ErrorCode.UNAVAILABLE),
                refusal.path("detail").asText(fallback),
                refusal.path("hint").textValue(),
                details);
    }

    /**
     * Whether a 503 response has the code {@code no_leader}. This consumes the body, so any other error is rethrown as
     * a new problem.
     */
    private static boolean isNoLeader(HttpResponse<InputStream> answer) throws IOException {
        try (InputStream body = answer.body()) {
            byte[] bytes = body.readNBytes(64 * 1024);
            JsonNode refusal = Json.parse(bytes);
            String code = refusal.path("code").asText();
            if (code.equals(ErrorCode.NO_LEADER.code())) {
                return true;
            }
            throw new ProblemException(problemOf(refusal));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw new IOException("the 503 response is not a problem document", e);
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
        client.close();
    }
}
