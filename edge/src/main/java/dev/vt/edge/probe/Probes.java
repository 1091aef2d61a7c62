package dev.vt.edge.probe;

import dev.vt.edge.proxy.ProxyHeader;
import dev.vt.edge.table.Backend;
import dev.vt.edge.table.BackendState;
import dev.vt.edge.table.Route;
import dev.vt.edge.table.RoutingTable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes backends concurrently, up to {@link #MAX_CONCURRENT} at a time, each on its own virtual thread. Used by one thread.
 */
final class Probes {
    private static final Logger log = LoggerFactory.getLogger(Probes.class);
    private static final int MAX_CONCURRENT = 256;
    /** Added to the timeout for another region, where one lost packet is no sign of a failure. */
    private static final Duration SYN_RETRANSMISSION = Duration.ofSeconds(1);

    private final Duration timeout;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

    /** @param timeout the timeout of one connect */
    Probes(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * An address to probe.
     *
     * @param proxied whether the backend expects a PROXY header; a LOCAL header keeps the probe out of its client logs
     * @param remote whether it is in another region
     */
    record Target(InetSocketAddress address, boolean proxied, boolean remote) {}

    /** Receives the result of a probe, on the probe's thread. */
    @FunctionalInterface
    interface Result {
        void probed(BackendState backend, Target target, boolean reached);
    }

    static Map<BackendState, Target> targets(RoutingTable table) {
        Map<BackendState, Target> targets = new HashMap<>();
        table.tcpRoutes().forEach(route -> {
            for (Backend backend : route.backends()) {
                if (!backend.sleeps()) {
                    targets.merge(backend.state(), target(route, backend), (a, b) -> a.proxied() ? a : b);
                }
            }
        });
        return targets;
    }

    static Target target(Route route, Backend backend) {
        return new Target(backend.address(), route.proxyV2(), backend.region().isRemote());
    }

    /** Probes all targets, and returns when every probe has finished. */
    void round(Map<BackendState, Target> targets, Result result) throws InterruptedException {
        for (Map.Entry<BackendState, Target> each : targets.entrySet()) {
            permits.acquire();
            Thread.ofVirtual().start(() -> {
                try {
                    result.probed(each.getKey(), each.getValue(), answers(each.getValue()));
                } finally {
                    permits.release();
                }
            });
        }
        permits.acquire(MAX_CONCURRENT);
        permits.release(MAX_CONCURRENT);
    }

    private boolean answers(Target target) {
        try {
            connect(target);
            return true;
        } catch (IOException e) {
            log.debug("backend probe failed address={}", target.address(), e);
            return false;
        }
    }

    /** Returns whether packets reach the target, which a refused connection also proves. May be called by any thread. */
    boolean isRoutable(Target target) {
        try {
            connect(target);
            return true;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    private void connect(Target target) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(
                    target.address(), (int) (target.remote() ? timeout.plus(SYN_RETRANSMISSION) : timeout).toMillis());
            if (target.proxied()) {
                socket.getOutputStream().write(ProxyHeader.local());
            }
        }
    }
}
