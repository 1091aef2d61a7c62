package dev.vt.control.network.route;

import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** What endpoints need to know about the certificates of HTTP routes. Thread-safe. */
@FunctionalInterface
public interface RouteCertificates {
    /**
     * Why clients get no valid certificate for a hostname.
     *
     * @param failed false while the first certificate is still on its way
     * @param detail the cause and what to do about it
     */
    record Unavailable(boolean failed, String detail) {}

    /** Empty if an edge has a valid certificate; within the caller's read. */
    Optional<Unavailable> unavailable(Handle handle, String envId, String hostname);
}
