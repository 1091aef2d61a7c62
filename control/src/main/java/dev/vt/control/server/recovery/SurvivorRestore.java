package dev.vt.control.server.recovery;

import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.store.ControlStore;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.cluster.store.RaftFile;
import dev.vt.control.server.Catalogue;
import dev.vt.eventlog.postgres.EmbeddedPostgres;
import dev.vt.eventlog.postgres.FileTrees;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.raft.OrphanedLog;
import dev.vt.eventlog.store.EventStore;
import dev.vt.eventlog.store.EventStoreException;
import dev.vt.kernel.IdSource;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code vt server restore --from-survivor}: turns one stopped server of a Raft group that has permanently
 * lost its quorum into a single-server cluster. It can be interrupted at any step and run again.
 */
final class SurvivorRestore {
    private static final String LOST = "raft-lost";

    private final PrintStream out;
    private final PrintStream err;
    private final IdSource ids;
    private final Clock clock;

    SurvivorRestore(PrintStream out, PrintStream err, IdSource ids, Clock clock) {
        this.out = out;
        this.err = err;
        this.ids = ids;
        this.clock = clock;
    }

    /**
     * @param confirmed the cluster id that the operator gave
     * @return the exit code
     */
    int run(Path directory, String confirmed) throws IOException {
        if (RaftFile.load(directory).isEmpty()) {
            err.println("error: " + directory + " is not the data directory of a server in Raft mode");
            return Backups.INVALID_USAGE;
        }
        try (DataDir dataDir = DataDir.open(directory);
                EmbeddedPostgres postgres =
                        EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(dataDir.postgres()))) {
            PostgresAddress address = postgres.database(Backups.DATABASE);
            String self = dataDir.serverId(ids);
            Optional<String> cluster = clusterId(address);
            if (cluster.isEmpty()) {
                err.println("error: this server has no cluster state yet; use another server or a backup");
                return Backups.CONFLICT;
            }
            if (!cluster.get().equals(confirmed)) {
                refuse(cluster.get(), self);
                return Backups.INVALID_USAGE;
            }
            return restore(dataDir, address, self);
        }
    }

    private void refuse(String cluster, String self) {
        err.println("error: --confirm must be the cluster id. This command would make " + self
                + " the only server of the cluster:");
        err.println("  - events that only the other servers have are lost;");
        err.println(
                "  - the other servers must not start with their old data: empty their data directories, then join them again.");
        err.println(
                "If a majority of the servers can be started, start them instead. Otherwise add --confirm " + cluster);
    }

    private int restore(DataDir dataDir, PostgresAddress address, String self) throws IOException {
        Catalogue catalogue = Catalogue.of(dataDir.root());
        dataDir.recover();
        out.println("reading the Raft log entries that are not in the database");
        int entries;
        Set<String> others;
        AtomicReference<@Nullable OrphanedLog> made = new AtomicReference<>();
        try (ControlStore store = new ControlStore()) {
            store.open(
                    catalogue.schemas(),
                    () -> EventStore.open(
                            address,
                            catalogue.projections(),
                            catalogue.schemas(),
                            EventStore.Config.DEFAULT,
                            OrphanedLog.factory(dataDir.raft(), made::set)));
            OrphanedLog log = made.get();
            entries = log == null ? 0 : log.applied();
            others = new Servers(store)
                    .live().stream()
                            .map(Servers.Server::id)
                            .filter(id -> !id.equals(self))
                            .collect(Collectors.toSet());
        }
        abandonRaftGroup(dataDir, others);
        out.println("replaying and verifying the log");
        RecoveredCluster recovered = RecoveredCluster.begin(
                address,
                catalogue,
                "survivor",
                0,
                Optional.of(self),
                List.of(),
                ids,
                clock,
                state -> RestoredImages.complete(state, dataDir.root(), RestoredImages.Source.NONE, clock, out, err));
        recovered.verification().differences().forEach(difference -> err.println("error: " + difference));
        if (!recovered.verification().ok()) {
            return Backups.NOT_CLEAN;
        }
        dataDir.recovered();
        out.println("restored: the last event is " + recovered.lastEventId() + "; " + entries
                + " Raft log entries were not in the database yet");
        out.println("the next event is " + (recovered.verification().head() + 1)
                + ": the ids in between are skipped, because nodes and clients may have seen them");
        out.println(
                "cannot determine whether the lost servers had acknowledged later events, or whether the newest entries here"
                        + " had been acknowledged at all");
        out.println("next: vt server run on this directory; then join other servers, with empty directories");
        out.println(Backups.AFTER_RESTORE);
        return Backups.OK;
    }

    /** Sets the old Raft log aside for inspection, until the next recovery, and bars the other servers. */
    private static void abandonRaftGroup(DataDir dataDir, Set<String> others) throws IOException {
        if (Files.exists(dataDir.raft())) {
            Path lost = dataDir.root().resolve(LOST);
            if (Files.exists(lost)) {
                FileTrees.delete(lost);
            }
            Files.move(dataDir.raft(), lost);
        }
        RaftFile before = RaftFile.load(dataDir.root()).orElseThrow();
        // Keep the earlier list: on a second run, the log no longer lists those servers as members.
        Set<String> refused = new TreeSet<>(before.refused());
        refused.addAll(others);
        new RaftFile(Optional.empty(), refused, before.flags()).save(dataDir.root());
    }

    /** Reads the id from the log, because the views may have been built by another version. */
    private static Optional<String> clusterId(PostgresAddress address) {
        try (Connection connection = address.dataSource().getConnection();
                Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery("SELECT aggregate_id FROM log.events"
                        + " WHERE event_type = 'cluster.created' ORDER BY event_id LIMIT 1")) {
            return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
        } catch (SQLException e) {
            throw new EventStoreException("cannot read the cluster id from the log", e);
        }
    }
}
