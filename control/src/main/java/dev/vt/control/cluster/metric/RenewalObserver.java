package dev.vt.control.cluster.metric;

/**
 * Receives the outcome of every certificate renewal request. It runs on the request's thread, so implementations must
 * only count.
 */
@FunctionalInterface
public interface RenewalObserver {
    /**
     * @param kind {@code node}, {@code edge}, or {@code unknown} if the request is not authenticated
     * @param result {@code renewed}, {@code repeated}, or the error code of the refusal
     */
    void renewed(String kind, String result);
}
