package dev.vt.control.server.recovery;

import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.cluster.store.ControlStore;
import dev.vt.control.fleet.recovery.Recoveries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.server.Catalogue;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.EventStore;
import dev.vt.eventlog.store.LogRecovery;
import dev.vt.kernel.IdSource;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns a log that may have lost its last events into the log of a working cluster. It starts the next recovery epoch,
 * skips all event ids that a client or node may have seen, and removes all servers except the survivor.
 *
 * @param lastEventId the last event that was not lost
 * @param verification the result of verifying the whole log, including the events that start the epoch
 */
record RecoveredCluster(long lastEventId, Verification verification) {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration DERIVED_VIEW_TIMEOUT = Duration.ofMinutes(10);

    /** Works with the views of the restored log. */
    @FunctionalInterface
    interface Replayed {
        void accept(StateReader state) throws IOException;
    }

    /**
     * @param kind {@code backup} or {@code survivor}
     * @param seen the id of an event that may have existed
     * @param survivor the id of the server that remains; empty if a new server takes over
     * @param records written with the first event
     */
    static RecoveredCluster begin(
            PostgresAddress address,
            Catalogue catalogue,
            String kind,
            long seen,
            Optional<String> survivor,
            List<SideOperation> records,
            IdSource ids,
            Clock clock,
            Replayed then)
            throws IOException {
        long last = LogRecovery.leaveGap(address, seen);
        try (ControlStore store = new ControlStore()) {
            store.open(
                    catalogue.schemas(),
                    () -> EventStore.open(
                            address, catalogue.projections(), catalogue.schemas(), EventStore.Config.DEFAULT));
            if (!store.store().awaitLeadership(LOCK_TIMEOUT)) {
                throw new IllegalStateException("another server is using this database");
            }
            int epoch = store.side("recovery", "epoch").orElseThrow().version();
            List<Servers.Server> live = new Servers(store).live();
            List<NewEvent> events = new ArrayList<>(
                    Servers.recovered(new Clusters(store).require(), live, survivor, kind, last, epoch));
            events.addAll(new Recoveries(store).start(ids));
            // Append to the log directly: the store enforces the current feature level, which this batch raises.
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
                            records));
            if (!(result instanceof AppendResult.Applied)) {
                throw new IllegalStateException("cannot append to the recovered log: " + result);
            }
            then.accept(store);
            return new RecoveredCluster(last, store.store().verifyRestored(DERIVED_VIEW_TIMEOUT));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
