package dev.vt.edge.probe;

import dev.vt.edge.table.RoutingTable;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Both kinds of probes with their standard periods, as the edge and the HTTP proxy run them. */
public final class BackendProbes implements AutoCloseable {
    private static final Duration PROBE_PERIOD = Duration.ofSeconds(5);
    private static final Duration SUSPECT_PERIOD = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final BackendProber prober;
    private final SuspectWatch watch;

    /**
     * @param periodic whether all backends are probed now
     * @param suspects backends that clients wait for
     */
    public BackendProbes(
            Supplier<RoutingTable> tables, BooleanSupplier periodic, BlockingQueue<InetSocketAddress> suspects) {
        this.prober = new BackendProber(tables, periodic, PROBE_PERIOD, TIMEOUT);
        this.watch = new SuspectWatch(suspects, tables, SUSPECT_PERIOD, TIMEOUT);
    }

    @Override
    public void close() {
        watch.close();
        prober.close();
    }
}
