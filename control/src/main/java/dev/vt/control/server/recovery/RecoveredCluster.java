package dev.vt.control.server.recovery;

import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.cluster.store.ControlStore;
import dev.vt.control.server.Catalogue;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.EventStore;
import dev.vt.eventlog.store.LogRecovery;
import dev.vt.kernel.IdSource;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Makes a log, the end of which may be lost, that of a cluster again (cluster.md B2 to B4): the next recovery epoch, an event id above
 * all that anybody can have seen, and no server but the one that goes on.
 *
 * @param lastEventId that was not lost
 * @param verification of the whole, with the events that begin the epoch
 */
record RecoveredCluster(long lastEventId, Verification verification) {
    private static final Duration LOCK_WITHIN = Duration.ofSeconds(30);
    private static final Duration DERIVED_WITHIN = Duration.ofMinutes(10);

    /**
     * @param kind {@code backup} or {@code survivor}
     * @param seen an event that may have been there
     * @param survivor id of the server that goes on; empty: a new one will
     */
    static RecoveredCluster begin(
            PostgresAddress address,
            Catalogue catalogue,
            String kind,
            long seen,
            Optional<String> survivor,
            IdSource ids,
            Clock clock) {
        long last = LogRecovery.leaveGap(address, seen);
        try (ControlStore store = new ControlStore()) {
            store.open(
                    catalogue.schemas(),
                    () -> EventStore.open(
                            address, catalogue.projections(), catalogue.schemas(), EventStore.Config.DEFAULT));
            if (!store.store().awaitLeadership(LOCK_WITHIN)) {
                throw new IllegalStateException("another server uses this database");
            }
            int epoch = store.side("recovery", "epoch").orElseThrow().version();
            List<Servers.Server> live = new Servers(store).live();
            List<NewEvent> events = Servers.recovered(new Clusters(store).require(), live, survivor, kind, last, epoch);
            // Not through the store, which holds the level that this very batch raises.
            AppendResult result = store.store()
                    .log()
                    .append(new Batch(
                            ids.next("bat"),
                            clock.instant().truncatedTo(ChronoUnit.MICROS),
                            Actor.system("recovery"),
                            ids.next("req"),
                            null,
                            Servers.freed(live, survivor),
                            events,
                            List.of()));
            if (!(result instanceof AppendResult.Applied)) {
                throw new IllegalStateException("the recovered log takes no event: " + result);
            }
            store.store().awaitDerived(store.head(), DERIVED_WITHIN);
            return new RecoveredCluster(last, store.store().verify());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
