package dev.vt.control.framework.http;

import dev.vt.kernel.DiskUsage;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Takes a routed request through all checks to its handler. Every protocol uses it, so none can skip a check. Runs on
 * the caller's thread and blocks. Thread-safe.
 *
 * <p>The first failed check determines the error. The order is: this server has left or diverged, no leader for a
 * mutation, a full disk, read barrier not reached, the gate (token, rate limit, permissions), query parameters, idempotency key, and
 * the handler's own checks.
 */
public final class Dispatcher implements AutoCloseable {
    private static final Pattern REQUEST_ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final Pattern IDEMPOTENCY_KEY = Pattern.compile("[A-Za-z0-9._:-]{8,128}");
    private static final Duration READ_WAIT = Duration.ofSeconds(5);
    private static final Duration STALE_AFTER = Duration.ofSeconds(5);
    private static final Set<String> CONSISTENCY = Set.of("session", "linearizable", "stale");

    /**
     * A request that has been routed but not yet checked.
     *
     * @param path without the query, percent-encoded
     * @param rawQuery percent-encoded, empty if there is none
     * @param parameters the path parameters
     * @param query decoded; names are not checked yet
     * @param headers names in lower case
     * @param remoteAddress the client's address, without the port
     * @param body reads the body, bounded by {@link #maxBody}; called at most once
     */
    public record Request(
            Endpoint endpoint,
            String requestId,
            String path,
            String rawQuery,
            Map<String, String> parameters,
            Map<String, List<String>> query,
            Map<String, String> headers,
            String remoteAddress,
            RequestBody body) {
        String target() {
            return rawQuery.isEmpty() ? path : path + "?" + rawQuery;
        }

        @Override
        public String toString() {
            return "Request[" + endpoint.operation() + " " + requestId + "]";
        }
    }

    /** The result of a dispatch: a local reply or the leader's response. */
    public sealed interface Outcome {
        /**
         * This server handled the request.
         *
         * @param accessRequest used to check access again while a stream is open
         */
        record Replied(Reply reply, Gate.AccessRequest accessRequest) implements Outcome {}

        /** The leader handled the request. The caller must close the response body. */
        record Forwarded(HttpResponse<InputStream> answer) implements Outcome {}
    }

    private final Gate gate;
    private final ReadBarrier barrier;
    private final ClusterRole role;
    private final Forwarder forwarder;
    private final HttpOptions options;
    private final DiskGuard disk;
    private final Clock clock;
    private volatile boolean stopping;

    public Dispatcher(
            HttpOptions options,
            Gate gate,
            ReadBarrier barrier,
            ClusterRole role,
            Supplier<DiskUsage> disk,
            Clock clock) {
        this.disk = new DiskGuard(disk);
        this.options = options;
        this.gate = gate;
        this.barrier = barrier;
        this.role = role;
        this.forwarder = new Forwarder(role, options.limits(), options.towardsServers());
        this.clock = clock;
    }

    /** Whether the text is acceptable as a client's {@code X-Request-Id}. */
    public static boolean isRequestId(String text) {
        return REQUEST_ID.matcher(text).matches();
    }

    /**
     * Checks the request, then runs its handler or forwards it to the leader.
     *
     * @param answerHeaders receives the headers that error responses carry too: {@code RateLimit-*}, {@code Vt-*}
     * @throws ProblemException if the request is refused
     */
    public Outcome dispatch(Request request, BiConsumer<String, String> answerHeaders) throws InterruptedException {
        try {
            return checkAndRun(request, answerHeaders);
        } catch (ProblemException e) {
            throw disk.explain(e);
        }
    }

    private Outcome checkAndRun(Request request, BiConsumer<String, String> answerHeaders) throws InterruptedException {
        Endpoint endpoint = request.endpoint();
        RequestBody body = once(request.body());
        refuseIfDepartedOrDiverged(endpoint);
        if (endpoint.executor() == Endpoint.Executor.LEADER && !role.executes()) {
            Optional<Outcome> forwarded = forwardToLeader(request, body);
            if (forwarded.isPresent()) {
                return forwarded.get();
            }
        }
        disk.requireSpace(endpoint);
        refuseWhenStale(endpoint);
        refuseWhenBehind(request);
        // Wait before the gate, because authentication and authorization also read the views.
        if (!waitForViews(request.headers())) {
            return forwardToLeader(request, body)
                    .orElseThrow(() -> refusal(
                            ErrorCode.READ_WAIT_TIMEOUT,
                            "this server has not yet applied the event in Vt-Min-Event-Id"));
        }
        Gate.AccessRequest accessRequest = new Gate.AccessRequest(
                endpoint, request.requestId(), request.parameters(), request.headers(), request.remoteAddress(), null);
        Caller caller;
        Map<String, String> limits = new TreeMap<>();
        try {
            caller = gate.admit(accessRequest, limits);
        } finally {
            limits.forEach(answerHeaders);
        }
        checkQuery(request);
        checkKey(endpoint, request.headers());
        Call call = new Call(
                endpoint,
                request.requestId(),
                caller,
                request.path(),
                request.parameters(),
                request.query(),
                request.headers(),
                request.remoteAddress(),
                options.limits(),
                body);
        long head = barrier.head();
        Reply reply;
        try {
            gate.checkReferences(call);
            reply = endpoint.handler().handle(call);
        } catch (ProblemException e) {
            gate.refused(accessRequest, caller, e.problem());
            throw e;
        }
        if (endpoint.method() == HttpMethod.GET && !(endpoint.access() instanceof Access.Anonymous)) {
            List<String> servers = role.apiUrls();
            if (!servers.isEmpty()) {
                answerHeaders.accept("Vt-Servers", String.join(",", servers));
            }
            answerHeaders.accept("Vt-Event-Id", Long.toString(head));
            answerHeaders.accept(
                    "Vt-Staleness-Ms",
                    Long.toString(role.sinceLeader().orElse(Duration.ZERO).toMillis()));
        }
        return new Outcome.Replied(reply, accessRequest.admittedAs(caller));
    }

    /** The largest body of a request to this endpoint, in bytes. */
    public int maxBody(Endpoint endpoint) {
        return endpoint.maxBodyBytes() == Endpoint.DEFAULT_MAX_BODY
                ? options.limits().bodyBytes()
                : endpoint.maxBodyBytes();
    }

    public static ProblemException tooLarge(int max) {
        return new ProblemException(
                Problem.of(ErrorCode.PAYLOAD_TOO_LARGE, "the request body is larger than " + max + " bytes")
                        .withDetails(Map.of("limit", max)));
    }

    /** Starts tracking the lifetime of an admitted stream. The caller closes the result when the stream ends. */
    public StreamLifetime streamLifetime(Gate.AccessRequest accessRequest) {
        StreamLifetime life = new StreamLifetime(
                clock,
                options.streamLifetime(),
                () -> stopping ? "server_stopping" : role.diverged() ? "state_diverged" : null);
        if (!(accessRequest.endpoint().access() instanceof Access.Anonymous)) {
            life.watch(role, () -> gate.recheck(accessRequest));
        }
        return life;
    }

    /** Whether this server's state has diverged, in which case it must not serve requests. */
    boolean diverged() {
        return role.diverged();
    }

    /** Lets all streams end, so that their connections can be drained. */
    public void endStreams() {
        stopping = true;
    }

    @Override
    public void close() {
        endStreams();
        forwarder.close();
    }

    /** Forwards the request to the leader. Returns empty if this server has become the leader in the meantime. */
    private Optional<Outcome> forwardToLeader(Request request, RequestBody body) throws InterruptedException {
        return forwarder
                .send(request.endpoint().method(), request.target(), request.headers(), request.requestId(), body.get())
                .map(Outcome.Forwarded::new);
    }

    /**
     * Forwards a request of another protocol on this port to the leader. Returns empty if this server is the leader.
     *
     * @param headers names in lower case
     * @throws ProblemException {@code no_leader}, {@code commit_unknown} or {@code unavailable}
     */
    public Optional<HttpResponse<InputStream>> forwardToLeader(
            HttpMethod method, String target, Map<String, String> headers, String requestId, byte[] body)
            throws InterruptedException {
        return role.executes() ? Optional.empty() : forwarder.send(method, target, headers, requestId, body);
    }

    /**
     * Whether this server's token data may be stale, because it has lost contact with the leader or is no longer a
     * member.
     */
    public boolean mayBeStale() {
        Optional<Duration> silence = role.sinceLeader();
        return silence.isEmpty() || silence.get().compareTo(STALE_AFTER) > 0 || (role.departed() && !role.executes());
    }

    /**
     * Caches the body, which can be read only once but is needed twice if this server becomes the leader while
     * forwarding. Not thread-safe.
     */
    private static RequestBody once(RequestBody read) {
        List<byte[]> kept = new ArrayList<>(1);
        return new RequestBody() {
            @Override
            public byte[] get() {
                if (kept.isEmpty()) {
                    kept.add(read.get());
                }
                return kept.getFirst();
            }

            @Override
            public void writeTo(OutputStream out) throws IOException {
                if (kept.isEmpty()) {
                    read.writeTo(out);
                } else {
                    out.write(kept.getFirst());
                }
            }
        };
    }

    /**
     * Refuses requests if this server has diverged or left the cluster. A leaving leader serves until it has
     * transferred leadership.
     */
    private void refuseIfDepartedOrDiverged(Endpoint endpoint) {
        boolean harmless = endpoint.access() instanceof Access.Anonymous && endpoint.method() == HttpMethod.GET;
        if (!harmless && role.diverged()) {
            throw refusal(
                    ErrorCode.STATE_DIVERGED,
                    "this server's state differs from that of the other servers; it must be seeded again");
        }
        if (!harmless && role.departed() && !role.executes()) {
            throw refusal(
                    ErrorCode.STALE_SERVER,
                    "this server is no longer a member of the cluster; it must join again with an empty data directory");
        }
    }

    /** Without contact with the leader, this server could miss the revocation of a token. */
    private void refuseWhenStale(Endpoint endpoint) {
        if (endpoint.access() instanceof Access.Anonymous) {
            return;
        }
        Optional<Duration> silence = role.sinceLeader();
        if (silence.isEmpty() || silence.get().compareTo(STALE_AFTER) > 0) {
            throw refusal(ErrorCode.STALE_SERVER, "this server has lost contact with the leader");
        }
    }

    /** A server that returns from an outage must not present its old state as current, unless the client asks for it. */
    private void refuseWhenBehind(Request request) throws InterruptedException {
        boolean exempt = request.endpoint().access() instanceof Access.Anonymous
                || request.endpoint().local()
                || "stale".equals(request.headers().get("vt-consistency"));
        if (!exempt && !role.awaitCaughtUp(READ_WAIT)) {
            throw refusal(ErrorCode.STALE_SERVER, "this server has not caught up with the leader");
        }
    }

    private static void checkQuery(Request request) {
        Set<String> known = request.endpoint().parameters();
        for (String name : new TreeMap<>(request.query()).keySet()) {
            if (!known.contains(name)) {
                throw StrictJson.unknown(name, name, known, "parameter");
            }
        }
    }

    private static void checkKey(Endpoint endpoint, Map<String, String> headers) {
        String key = headers.get("idempotency-key");
        if (key == null) {
            if (endpoint.keyRequired()) {
                throw new ProblemException(
                        Problem.of(ErrorCode.IDEMPOTENCY_KEY_REQUIRED, "the Idempotency-Key header is required")
                                .withHint("send a random key, and reuse it when you retry"));
            }
        } else if (!IDEMPOTENCY_KEY.matcher(key).matches()) {
            throw refusal(
                    ErrorCode.INVALID_ARGUMENT, "Idempotency-Key must be 8 to 128 characters of A-Z a-z 0-9 . _ : -");
        }
    }

    /**
     * Waits for the requested consistency: a client that has seen event N never reads an older state, and a
     * linearizable read sees everything committed before it. Returns false if the views do not catch up in time.
     */
    private boolean waitForViews(Map<String, String> headers) throws InterruptedException {
        String consistency = headers.getOrDefault("vt-consistency", "session");
        if (!CONSISTENCY.contains(consistency)) {
            throw refusal(ErrorCode.INVALID_ARGUMENT, "Vt-Consistency must be session, linearizable or stale");
        }
        if (consistency.equals("linearizable") && !role.confirm(READ_WAIT)) {
            throw refusal(ErrorCode.NO_LEADER, "timed out waiting for the leader to confirm the read");
        }
        String min = headers.get("vt-min-event-id");
        if (min == null || consistency.equals("stale")) {
            return true;
        }
        try {
            return barrier.await(Long.parseLong(min), READ_WAIT);
        } catch (NumberFormatException e) {
            throw refusal(ErrorCode.INVALID_ARGUMENT, "Vt-Min-Event-Id must be an event id");
        }
    }

    private static ProblemException refusal(ErrorCode code, String detail) {
        return new ProblemException(Problem.of(code, detail));
    }
}
