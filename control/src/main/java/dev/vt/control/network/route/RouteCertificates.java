package dev.vt.control.network.route;

import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Reports the certificate status of HTTP routes. Thread-safe. */
@FunctionalInterface
public interface RouteCertificates {
    /**
     * The reason why a hostname has no valid certificate.
     *
     * @param failed false while the first certificate is still being issued
     * @param detail the cause and the remedy
     */
    record Unavailable(boolean failed, String detail) {}

    /** Returns empty if an edge has a valid certificate. Runs in the caller's transaction. */
    Optional<Unavailable> unavailable(Handle handle, String orgId, String hostname);
}
