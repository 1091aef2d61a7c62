package dev.vt.edge.probe;

import dev.vt.edge.probe.Probes.Target;
import dev.vt.edge.table.RoutingTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a starting edge may open its ports. After a host has booted, the edge has its saved table before the agent
 * has set up the overlay, and could only fail the connections that it accepts. The wait ends when any backend responds,
 * when a table has no backend that needs the overlay, or at a time limit. Thread-safe; probes run on virtual threads.
 */
public final class OverlayWait implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OverlayWait.class);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration PERIOD = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_PROBES_PER_ROUND = 16;

    private final Runnable open;
    private final Predicate<Target> responds;
    private final Duration limit;
    private volatile boolean waiting = true;
    private volatile List<Target> targets = List.of();
    private @Nullable Thread prober;

    /** @param open opens the ports; called at most once */
    public OverlayWait(Runnable open) {
        this(open, new Probes(TIMEOUT)::isRoutable, LIMIT);
    }

    OverlayWait(Runnable open, Predicate<Target> responds, Duration limit) {
        this.open = open;
        this.responds = responds;
        this.limit = limit;
    }

    /** Opens the ports before it returns if the table does not need the overlay. The first table starts the time limit. */
    public synchronized void tableApplied(RoutingTable table) {
        if (!waiting) {
            return;
        }
        targets = List.copyOf(Probes.targets(table).values());
        if (targets.stream().allMatch(target -> target.address().getAddress().isLoopbackAddress())) {
            end();
        } else if (prober == null) {
            log.info("ports stay closed until a backend responds limit_s={}", limit.toSeconds());
            prober = Thread.ofVirtual().name("edge-overlay-wait").start(this::probe);
        }
    }

    private void probe() {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            while (waiting && System.nanoTime() - deadline < 0) {
                List<Target> shuffled = new ArrayList<>(targets);
                Collections.shuffle(shuffled);
                shuffled.stream().limit(MAX_PROBES_PER_ROUND).forEach(this::startProbe);
                TimeUnit.NANOSECONDS.sleep(PERIOD.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (waiting) {
            log.warn("no backend responds, opening the ports anyway; check that the agent on this host is running");
            end();
        }
    }

    private void startProbe(Target target) {
        Thread.ofVirtual().start(() -> {
            if (responds.test(target)) {
                end();
            }
        });
    }

    /** Opens the ports now, unless the wait has already ended. */
    public synchronized void end() {
        if (waiting) {
            open.run();
            close();
        }
    }

    /** Ends the wait without opening the ports. */
    @Override
    public synchronized void close() {
        waiting = false;
        targets = List.of();
    }
}
