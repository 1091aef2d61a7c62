package dev.vt.edge.probe;

import dev.vt.edge.table.BackendState;
import dev.vt.edge.table.RoutingTable;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Probes all backends periodically, on one virtual thread. Rounds do not overlap. */
public final class BackendProber implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(BackendProber.class);
    /** The number of consecutive failed probes that mark a backend unreachable. */
    private static final int FALL = 3;

    private final Supplier<RoutingTable> tables;
    private final BooleanSupplier wanted;
    private final Duration period;
    private final Probes probes;
    private final Thread thread;
    private volatile boolean closed;

    /**
     * @param wanted whether backends should be probed now; when it turns false, the probe results are discarded
     * @param period the interval between rounds
     * @param timeout the timeout of one connect
     */
    public BackendProber(Supplier<RoutingTable> tables, BooleanSupplier wanted, Duration period, Duration timeout) {
        this.tables = tables;
        this.wanted = wanted;
        this.period = period;
        this.probes = new Probes(timeout);
        this.thread = Thread.ofVirtual().name("edge-prober").start(this::probeAll);
    }

    private void probeAll() {
        boolean probing = false;
        try {
            while (!closed) {
                long began = System.nanoTime();
                if (wanted.getAsBoolean()) {
                    if (!probing) {
                        log.info("started probing backends");
                    }
                    probing = true;
                    probes.round(
                            Probes.targets(tables.get()), (backend, target, reached) -> backend.probed(reached, FALL));
                } else if (probing) {
                    probing = false;
                    log.info("stopped probing backends");
                    Probes.targets(tables.get()).keySet().forEach(BackendState::forgetProbes);
                }
                TimeUnit.NANOSECONDS.sleep(period.toNanos() - (System.nanoTime() - began));
            }
        } catch (InterruptedException e) {
            closed = true;
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
