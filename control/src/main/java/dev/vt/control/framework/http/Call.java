package dev.vt.control.framework.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A request that has passed routing, authentication and authorization. Used only by the connection's thread. */
public final class Call {
    private final Endpoint endpoint;
    private final String requestId;
    private final @Nullable Caller caller;
    private final String path;
    private final Map<String, String> pathParameters;
    private final Map<String, List<String>> query;
    private final Map<String, String> headers;
    private final String remoteAddress;
    private final HttpLimits limits;
    private final RequestBody bodySource;
    private byte @Nullable [] body;

    /**
     * @param headers names in lower case
     * @param bodySource reads the body, bounded; called at most once
     */
    Call(
            Endpoint endpoint,
            String requestId,
            @Nullable Caller caller,
            String path,
            Map<String, String> pathParameters,
            Map<String, List<String>> query,
            Map<String, String> headers,
            String remoteAddress,
            HttpLimits limits,
            RequestBody bodySource) {
        this.endpoint = endpoint;
        this.requestId = requestId;
        this.caller = caller;
        this.path = path;
        this.pathParameters = Map.copyOf(pathParameters);
        this.query = Map.copyOf(query);
        this.headers = Map.copyOf(headers);
        this.remoteAddress = remoteAddress;
        this.limits = limits;
        this.bodySource = bodySource;
    }

    /**
     * Returns a call of another endpoint by the same caller, without a body, an idempotency key or {@code If-Match}. The
     * gate has not checked it.
     *
     * @param flags the query parameters that are true
     */
    public Call nested(Endpoint other, Map<String, String> parameters, Set<String> flags) {
        Map<String, String> remaining = new HashMap<>(headers);
        remaining.keySet().removeAll(Set.of("idempotency-key", "if-match"));
        Map<String, List<String>> set = flags.stream().collect(Collectors.toMap(flag -> flag, flag -> List.of("true")));
        return new Call(
                other, requestId, caller, path, parameters, set, remaining, remoteAddress, limits, () -> new byte[0]);
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Returns the client's request id, or a generated one ({@code req_…}). */
    public String requestId() {
        return requestId;
    }

    /** @throws IllegalStateException on a public endpoint */
    public Caller caller() {
        if (caller == null) {
            throw new IllegalStateException("no caller: " + endpoint.operation() + " is public");
        }
        return caller;
    }

    /** Returns the org in the path, of which the caller is a member. */
    public OrgScope org() {
        if (!(endpoint.access() instanceof Access.InOrg(String scope))) {
            throw new IllegalStateException("no org: " + endpoint.operation());
        }
        String orgId = pathParameter("org_id");
        return new OrgScope(orgId, caller().binding(), caller().reach(orgId, scope));
    }

    /** The request's path without the query. */
    public String path() {
        return path;
    }

    /** @param name as in the template, for example {@code app_id} */
    public String pathParameter(String name) {
        String value = pathParameters.get(name);
        if (value == null) {
            throw new IllegalStateException("no " + name + " in " + endpoint.path());
        }
        return value;
    }

    /** Returns all values of a query parameter. A repeated filter matches any of its values. */
    public List<String> parameters(String name) {
        return query.getOrDefault(name, List.of());
    }

    /** @throws ProblemException {@code invalid_argument} if it is given more than once */
    public Optional<String> parameter(String name) {
        List<String> values = parameters(name);
        new Checks()
                .that(values.size() <= 1, name, "must not be given more than once")
                .done();
        return values.stream().findFirst();
    }

    public boolean flag(String name) {
        return parameter(name)
                .map(value -> {
                    new Checks().oneOf(name, value, Set.of("true", "false")).done();
                    return value.equals("true");
                })
                .orElse(false);
    }

    /** Returns an integer parameter, or {@code otherwise} if it is absent. */
    public long number(String name, long otherwise, long min, long max) {
        Optional<String> text = parameter(name);
        if (text.isEmpty()) {
            return otherwise;
        }
        try {
            long value = Long.parseLong(text.get());
            new Checks().between(name, value, min, max).done();
            return value;
        } catch (NumberFormatException e) {
            throw new Checks().error(name, "invalid", "must be an integer").toProblem(ErrorCode.INVALID_ARGUMENT);
        }
    }

    public PageRequest page() {
        return PageRequest.of(path, query, limits.pageItems());
    }

    /** Returns the value of a header. {@code name} must be in lower case. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Binds the body to a record whose components match the snake-case fields. Values are not coerced. */
    public <T> T body(Class<T> type) {
        return StrictJson.bind(bodyObject(), type);
    }

    /** Binds a part of the body to a record, as strictly as {@link #body}. */
    public <T> T bind(ObjectNode part, Class<T> type) {
        return StrictJson.bind(part, type);
    }

    public ObjectNode bodyObject() {
        return StrictJson.parseObject(bodyBytes());
    }

    /** Parses the body as a merge patch, and rejects members other than {@code known}. */
    public Patch patch(String... known) {
        ObjectNode members = bodyObject();
        StrictJson.refuseUnknown(members, Set.of(known));
        return new Patch(members);
    }

    /** Returns the raw body, which is limited in size; empty if the request has none. */
    public byte[] bodyBytes() {
        byte[] read = body;
        if (read == null) {
            read = bodySource.get();
            body = read;
        }
        return read;
    }

    /** Streams the body, instead of {@link #bodyBytes}. The request's timeout includes the time that writing blocks. */
    public void writeBodyTo(OutputStream out) {
        try {
            bodySource.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Optional<String> idempotencyKey() {
        return header("idempotency-key");
    }

    /** Returns the {@code resource_version} in the {@code If-Match} header. */
    public OptionalInt ifMatch() {
        Optional<String> value = header("if-match");
        if (value.isEmpty()) {
            return OptionalInt.empty();
        }
        String text = value.get().trim();
        if (text.length() >= 3 && text.startsWith("\"") && text.endsWith("\"")) {
            try {
                return OptionalInt.of(Integer.parseInt(text.substring(1, text.length() - 1)));
            } catch (NumberFormatException e) {
                throw badIfMatch();
            }
        }
        throw badIfMatch();
    }

    private static ProblemException badIfMatch() {
        return new ProblemException(
                Problem.of(ErrorCode.INVALID_ARGUMENT, "If-Match must be a resource_version in double quotes"));
    }

    /** The client's address, without the port. */
    public String remoteAddress() {
        return remoteAddress;
    }
}
