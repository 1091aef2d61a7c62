package dev.vt.control.framework.http;

import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies authentication, rate limits and authorization before every endpoint. Thread-safe. */
public interface Gate {
    /**
     * The parts of a request that the gate checks.
     *
     * @param path the path parameters
     * @param headers names in lower case
     * @param admitted the caller at the time of admission; null until then, and on a public endpoint
     */
    record AccessRequest(
            Endpoint endpoint,
            String requestId,
            Map<String, String> path,
            Map<String, String> headers,
            String remoteAddress,
            @Nullable Caller admitted) {
        AccessRequest admittedAs(@Nullable Caller caller) {
            return new AccessRequest(endpoint, requestId, path, headers, remoteAddress, caller);
        }

        public Optional<String> header(String name) {
            return Optional.ofNullable(headers.get(name));
        }

        /** The token of {@code Authorization: Bearer}. */
        public Optional<String> bearer() {
            String value = headers.getOrDefault("authorization", "");
            return value.regionMatches(true, 0, "Bearer ", 0, 7)
                    ? Optional.of(value.substring(7).trim())
                    : Optional.empty();
        }

        /** The value of a cookie. */
        public Optional<String> cookie(String name) {
            for (String pair : headers.getOrDefault("cookie", "").split(";")) {
                String[] parts = pair.strip().split("=", 2);
                if (parts.length == 2 && parts[0].equals(name)) {
                    return Optional.of(parts[1]);
                }
            }
            return Optional.empty();
        }

        @Override
        public String toString() {
            return "AccessRequest[" + endpoint.operation() + " " + requestId + "]";
        }
    }

    /**
     * Admits or refuses a request.
     *
     * @param answerHeaders receives the {@code RateLimit-*} headers
     * @return the caller, or null on a public endpoint
     * @throws ProblemException if the request is refused
     */
    @Nullable
    Caller admit(AccessRequest accessRequest, Map<String, String> answerHeaders);

    /** Throws {@link ProblemException} if an admitted call names a resource outside the caller's grants, or would change one that vt manages. */
    void checkReferences(Call call);

    /**
     * Reports that the handler refused an admitted request. Permission denials are recorded if the endpoint is audited.
     */
    void refused(AccessRequest accessRequest, @Nullable Caller caller, Problem problem);

    /** Throws {@link ProblemException} if the caller of an open stream has lost its credential or its permission. */
    void recheck(AccessRequest accessRequest);
}
