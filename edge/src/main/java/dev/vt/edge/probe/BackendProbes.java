package dev.vt.edge.probe;

import dev.vt.edge.table.RoutingTable;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs periodic and on-demand probes with their default intervals, for the edge and the HTTP proxy. */
public final class BackendProbes implements AutoCloseable {
    private static final Duration PROBE_PERIOD = Duration.ofSeconds(5);
    private static final Duration SUSPECT_PERIOD = Duration.ofSeconds(1);
    private static final Duration REGION_PERIOD = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final BackendProber prober;
    private final SuspectWatch watch;
    private final RegionProber regions;

    /**
     * @param periodic whether all backends should be probed now
     * @param suspects backends that are slow to accept client connections
     */
    public BackendProbes(
            Supplier<RoutingTable> tables, BooleanSupplier periodic, BlockingQueue<InetSocketAddress> suspects) {
        this.prober = new BackendProber(tables, periodic, PROBE_PERIOD, TIMEOUT);
        this.watch = new SuspectWatch(suspects, tables, SUSPECT_PERIOD, TIMEOUT);
        this.regions = new RegionProber(tables, REGION_PERIOD, TIMEOUT);
    }

    @Override
    public void close() {
        regions.close();
        watch.close();
        prober.close();
    }
}
