package dev.vt.images.registry;

import java.util.Map;
import java.util.Optional;

/** Forwards catalog changes to the leader. Thread-safe. */
@FunctionalInterface
public interface RegistryLeader {
    /** For a registry that is always its own leader. */
    RegistryLeader HERE = (method, target, headers, body) -> Optional.empty();

    /**
     * The leader's HTTP response.
     *
     * @param headers names in lower case
     */
    record Answer(int status, Map<String, String> headers, byte[] body) {}

    /**
     * Forwards a request to the leader and returns its response, or empty if this server is the leader.
     *
     * @param target path and query
     * @param headers names in lower case
     * @throws RegistryException {@code UNAVAILABLE} if no leader is found in time, or the connection is lost before it
     *     responds
     */
    Optional<Answer> ask(String method, String target, Map<String, String> headers, byte[] body);
}
