package dev.vt.control.cluster.membership;

import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.EventLog;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.IdSource;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the addresses of a server that joined in direct mode and now has peers. Without them, the peers can forward nothing to it.
 * A follower does this too, because only the server itself knows its ports.
 */
record AddressAnnouncer(
        LeaderTerm.Self self, EventLog eventLog, Clusters clusters, Servers servers, Clock clock, IdSource ids) {
    private static final Logger log = LoggerFactory.getLogger(AddressAnnouncer.class);
    private static final int FEATURE_LEVEL = 6;
    private static final int RETRY_SECONDS = 2;

    /** Returns once the addresses are recorded, or the server stops. */
    void run(CountDownLatch closing) {
        boolean done = ServerAddresses.parse(self.addresses()).isEmpty();
        try {
            while (!done && !closing.await(RETRY_SECONDS, TimeUnit.SECONDS)) {
                try {
                    done = announce();
                } catch (RuntimeException e) {
                    log.warn("cannot record this server's addresses, trying again", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the addresses are recorded now. */
    boolean announce() {
        Optional<Servers.Server> server = servers.find(self.serverId());
        if (server.flatMap(Servers.Server::addresses).isPresent()) {
            return true;
        }
        if (server.isEmpty() || clusters.current().map(Cluster::featureLevel).orElse(0) < FEATURE_LEVEL) {
            return false;
        }
        Batch batch = new Batch(
                ids.next("bat"),
                clock.instant().truncatedTo(ChronoUnit.MICROS),
                Actor.system("membership"),
                ids.next("req"),
                null,
                List.of(new Precondition.Seq(
                        Servers.key(self.serverId()), server.get().version())),
                List.of(Servers.addressesSet(self.serverId(), self.addresses())),
                List.of());
        return eventLog.append(batch) instanceof AppendResult.Applied;
    }
}
