package dev.vt.control.framework.http;

import java.util.Map;
import java.util.Optional;

/** Answers the GET and HEAD requests whose path does not belong to the API. Requires no credential. Thread-safe. */
@FunctionalInterface
public interface StaticContent {
    StaticContent NONE = (path, headers) -> Optional.empty();

    /** @param headers replace the server's default headers of the same name */
    record Response(int status, Map<String, String> headers, byte[] body) {
        public Response {
            headers = Map.copyOf(headers);
        }
    }

    /**
     * @param path as sent, neither decoded nor normalized
     * @param headers the request's headers, with names in lower case
     * @return empty for the API's {@code not_found} problem
     */
    Optional<Response> get(String path, Map<String, String> headers);
}
