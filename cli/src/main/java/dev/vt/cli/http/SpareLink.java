package dev.vt.cli.http;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Holds the connection of the last response, so that the next request needs no TLS handshake. Thread-safe. */
final class SpareLink {
    private final Duration maxIdle;
    private @Nullable Link link;
    private long idleSince;

    SpareLink(Duration maxIdle) {
        this.maxIdle = maxIdle;
    }

    synchronized void keep(Link next) {
        if (link != null) {
            link.discard();
        }
        link = next;
        idleSince = System.nanoTime();
    }

    /** Returns null, and closes the connection, if it leads elsewhere or has been idle for too long. */
    synchronized @Nullable Link take(String origin) {
        Link taken = link;
        link = null;
        if (taken == null || (taken.origin().equals(origin) && System.nanoTime() - idleSince < maxIdle.toNanos())) {
            return taken;
        }
        taken.discard();
        return null;
    }
}
