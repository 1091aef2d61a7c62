package dev.vt.edge;

import dev.vt.edge.relay.Relay;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drains an edge that keeps running ({@code vt edges drain}), until the drain is cancelled. The steps are the same as
 * at shutdown and run on a dedicated thread: report not ready so that load balancers move away, stop accepting, and
 * reset the remaining connections.
 */
final class RequestedDrain implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RequestedDrain.class);

    private final Relay relay;
    private final Duration unready;
    private final Optional<Duration> limit;
    private @Nullable Thread running;
    private volatile boolean requested;

    /**
     * @param unready the delay between the drain request and closing the listeners
     * @param limit how long open connections may continue after that; empty to use the cluster setting
     */
    RequestedDrain(Relay relay, Duration unready, Optional<Duration> limit) {
        this.relay = relay;
        this.unready = unready;
        this.limit = limit;
    }

    /** Returns true from the drain request until the edge listens again. */
    boolean isRequested() {
        return requested;
    }

    /** Starts or cancels the drain. Idempotent. */
    synchronized void setDraining(boolean drained) {
        if (drained == requested) {
            return;
        }
        if (drained) {
            requested = true;
            running = Thread.ofPlatform().name("edge-drain").daemon().start(this::run);
        } else {
            close();
            log.info("drain cancelled, edge is accepting connections again");
            relay.resume();
            requested = false;
        }
    }

    private void run() {
        try {
            log.info("edge is draining on request open={}", relay.openConnections());
            TimeUnit.NANOSECONDS.sleep(unready.toNanos());
            relay.suspend();
            TimeUnit.NANOSECONDS.sleep(
                    limit.orElseGet(() -> relay.settings().drain()).toNanos());
            log.info("edge is drained reset={}", relay.openConnections());
            relay.resetAll();
        } catch (InterruptedException e) {
            log.debug("drain cancelled", e);
        }
    }

    /** Stops the drain thread. Listeners that it has closed stay closed. */
    @Override
    public synchronized void close() {
        Thread thread = running;
        running = null;
        if (thread != null) {
            thread.interrupt();
            boolean interrupted = false;
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
