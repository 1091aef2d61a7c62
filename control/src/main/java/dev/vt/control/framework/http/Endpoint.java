package dev.vt.control.framework.http;

import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one API operation.
 *
 * @param operation {@code <plural resource type>.<verb>}, for example {@code apps.create}: the OpenAPI operationId, the
 *     receipt's operation, and part of the idempotency scope
 * @param parameters the accepted query parameters; any other is refused
 * @param keyRequired whether the {@code Idempotency-Key} header is required
 * @param maxBodyBytes larger bodies are refused with {@code payload_too_large}
 * @param executor the server that runs the handler
 * @param signature null if the OpenAPI operation is written by hand
 */
public record Endpoint(
        String operation,
        HttpMethod method,
        PathTemplate path,
        Access access,
        Set<String> parameters,
        boolean keyRequired,
        int maxBodyBytes,
        Executor executor,
        Safeguards safeguards,
        @Nullable Signature signature,
        Handler handler) {
    /** Which server runs an operation. The others forward it. */
    public enum Executor {
        /** Any server whose views are recent enough. */
        ANY,
        /** The server that receives the request, because the operation concerns it. */
        RECEIVER,
        LEADER
    }

    /** 1 MiB. */
    public static final int DEFAULT_MAX_BODY = 1 << 20;

    public Endpoint {
        parameters = Set.copyOf(parameters);
        if (access instanceof Access.InOrg && !path.segments().contains("{org_id}")) {
            throw new IllegalArgumentException("no {org_id} in the path of " + operation);
        }
    }

    public static Endpoint get(String operation, String path, Access access, Handler handler) {
        return of(operation, HttpMethod.GET, path, access, handler);
    }

    /** A GET that accepts {@code limit}, {@code cursor}, {@code order} and the given filters. */
    public static Endpoint list(String operation, String path, Access access, Set<String> filters, Handler handler) {
        Set<String> all = new TreeSet<>(filters);
        all.addAll(PageRequest.PARAMETERS);
        return get(operation, path, access, handler).withParameters(all);
    }

    /** A POST, which requires an {@code Idempotency-Key}; see {@link #withoutKey}. */
    public static Endpoint post(String operation, String path, Access access, Handler handler) {
        return of(operation, HttpMethod.POST, path, access, handler);
    }

    public static Endpoint put(String operation, String path, Access access, Handler handler) {
        return of(operation, HttpMethod.PUT, path, access, handler);
    }

    public static Endpoint patch(String operation, String path, Access access, Handler handler) {
        return of(operation, HttpMethod.PATCH, path, access, handler);
    }

    public static Endpoint delete(String operation, String path, Access access, Handler handler) {
        return of(operation, HttpMethod.DELETE, path, access, handler);
    }

    private static Endpoint of(String operation, HttpMethod method, String path, Access access, Handler handler) {
        return new Endpoint(
                operation,
                method,
                PathTemplate.of(path),
                access,
                Set.of(),
                method == HttpMethod.POST,
                DEFAULT_MAX_BODY,
                method == HttpMethod.GET ? Executor.ANY : Executor.LEADER,
                Safeguards.NONE,
                null,
                handler);
    }

    public Endpoint withParameters(Set<String> names) {
        return new Endpoint(
                operation,
                method,
                path,
                access,
                names,
                keyRequired,
                maxBodyBytes,
                executor,
                safeguards,
                signature,
                handler);
    }

    /**
     * Makes the idempotency key optional: for public authentication endpoints and for actions that append no event,
     * such as {@code plan}.
     */
    public Endpoint withoutKey() {
        return new Endpoint(
                operation,
                method,
                path,
                access,
                parameters,
                false,
                maxBodyBytes,
                executor,
                safeguards,
                signature,
                handler);
    }

    public Endpoint withMaxBody(int bytes) {
        return new Endpoint(
                operation,
                method,
                path,
                access,
                parameters,
                keyRequired,
                bytes,
                executor,
                safeguards,
                signature,
                handler);
    }

    /** Marks an operation that acts on the receiving server or needs its files. It is never forwarded. */
    public Endpoint onThisServer() {
        return on(Executor.RECEIVER);
    }

    /** Marks a read of state that only the leader has. */
    public Endpoint onLeader() {
        return on(Executor.LEADER);
    }

    /** Returns whether the operation concerns the server that receives it. */
    public boolean local() {
        return executor == Executor.RECEIVER;
    }

    private Endpoint on(Executor server) {
        return new Endpoint(
                operation,
                method,
                path,
                access,
                parameters,
                keyRequired,
                maxBodyBytes,
                server,
                safeguards,
                signature,
                handler);
    }

    /** Records calls in the audit log under the name of the operation. */
    public Endpoint audited() {
        return auditedAs(operation);
    }

    /** Records calls in the audit log under {@code action}. A mutation whose batch lacks that record is not committed. */
    public Endpoint auditedAs(String action) {
        return with(new Safeguards(action, safeguards.stepUp(), safeguards.ownerOnly(), safeguards.ifMatch()));
    }

    /** Requires a console session to have confirmed its password recently. */
    public Endpoint withStepUp() {
        return with(new Safeguards(safeguards.action(), true, safeguards.ownerOnly(), safeguards.ifMatch()));
    }

    /** Requires the owner role in the org. */
    public Endpoint ownersOnly() {
        return with(new Safeguards(safeguards.action(), safeguards.stepUp(), true, safeguards.ifMatch()));
    }

    /** Requires an {@code If-Match} header. */
    public Endpoint withIfMatch() {
        return with(new Safeguards(safeguards.action(), safeguards.stepUp(), safeguards.ownerOnly(), true));
    }

    /** Declares the request and response, so that the OpenAPI operation is generated. */
    public Endpoint withSignature(Signature declared) {
        return new Endpoint(
                operation,
                method,
                path,
                access,
                parameters,
                keyRequired,
                maxBodyBytes,
                executor,
                safeguards,
                declared,
                handler);
    }

    private Endpoint with(Safeguards changed) {
        return new Endpoint(
                operation,
                method,
                path,
                access,
                parameters,
                keyRequired,
                maxBodyBytes,
                executor,
                changed,
                signature,
                handler);
    }
}
