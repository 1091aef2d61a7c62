package dev.vt.edge.plane;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.table.InvalidTableException;
import dev.vt.edge.table.RoutingTable;
import dev.vt.edge.table.TableCompiler;
import dev.vt.edge.table.TableReader;
import dev.vt.edge.table.TableStore;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates, stores and activates routing tables. Used by one thread at a time. */
public final class TableApplier {
    private static final Logger log = LoggerFactory.getLogger(TableApplier.class);

    private final Relay relay;
    private final TableCompiler compiler;
    private final TableStore store;
    private final Observer observer;
    /** The last readable table from a server, even if it was rejected. The next change applies to it. */
    private @Nullable EdgeTable received;

    private volatile @Nullable EdgeTable active;
    private volatile @Nullable EdgeTable rejected;

    /** Notified when a table is applied or rejected. */
    @FunctionalInterface
    public interface Observer {
        /** @param nanos the time taken to apply or reject the table */
        void applied(boolean active, long nanos);
    }

    public TableApplier(EdgeIdentity identity, Relay relay, TableStore store, Observer observer) {
        this.relay = relay;
        this.compiler = new TableCompiler(identity.edgeId(), identity.clusterId());
        this.store = store;
        this.observer = observer;
    }

    /**
     * The result of applying a table.
     *
     * @param rejection why the table was rejected, in which case the previous one stays active
     */
    public record Outcome(long revision, Optional<String> rejection) {}

    /**
     * Activates the newest valid saved table.
     *
     * @return its revision, or 0 if there is none
     */
    public long restore() throws IOException {
        boolean found = store.offer(table -> {
            long start = System.nanoTime();
            activate(compiler.compile(table), table);
            observer.applied(true, System.nanoTime() - start);
            log.info(
                    "saved table applied revision={} routes={}",
                    table.revision(),
                    table.routes().size());
        });
        return found ? relay.table().revision() : 0;
    }

    /**
     * Applies a full table from a server. A table older than the active one is ignored. One with the same revision is
     * applied: it may be more recent, because a server reads the revision before the routes.
     */
    public Outcome apply(InputStream json) {
        long start = System.nanoTime();
        received = null;
        EdgeTable table;
        try {
            table = TableReader.table(json);
        } catch (InvalidTableException e) {
            return reject(e, start);
        }
        received = withSharedRoutes(table);
        return apply(received, start);
    }

    /** Returns an equal table that shares its unchanged routes with the active one, to save memory. */
    private EdgeTable withSharedRoutes(EdgeTable table) {
        EdgeTable before = active;
        if (before == null || !before.clusterId().equals(table.clusterId())) {
            return table;
        }
        EdgeTable same = EdgeTableChange.between(before, table).applyTo(before);
        // The sizes differ if a route is duplicated. Keep the duplicate, so that the table is rejected.
        return same.routes().size() == table.routes().size() ? same : table;
    }

    /**
     * Applies an incremental change to the last table that the server sent.
     *
     * @throws InvalidTableException if the change is unreadable or its base table is missing; a full table is then
     *     required
     */
    public Outcome applyChange(InputStream json) {
        long start = System.nanoTime();
        EdgeTableChange change = TableReader.change(json);
        EdgeTable before = received;
        if (before == null || before.revision() != change.since()) {
            throw new InvalidTableException(
                    "table change is based on revision " + change.since() + ", which this edge does not have");
        }
        received = change.applyTo(before);
        return apply(received, start);
    }

    private Outcome apply(EdgeTable table, long start) {
        if (table.revision() < relay.table().revision()) {
            return new Outcome(relay.table().revision(), Optional.empty());
        }
        RoutingTable compiled;
        try {
            compiled = compiler.compile(table);
        } catch (InvalidTableException e) {
            rejected = table;
            return reject(e, start);
        }
        try {
            // Save before activating, so that a table that has served clients survives a crash.
            EdgeTable before = active;
            if (before == null) {
                store.save(table);
            } else {
                store.save(table, EdgeTableChange.between(before, table));
            }
        } catch (IOException e) {
            log.error("table could not be saved, applying it anyway revision={}", table.revision(), e);
        }
        activate(compiled, table);
        observer.applied(true, System.nanoTime() - start);
        log.info(
                "table applied revision={} routes={} took_ms={}",
                table.revision(),
                table.routes().size(),
                Duration.ofNanos(System.nanoTime() - start).toMillis());
        return new Outcome(table.revision(), Optional.empty());
    }

    private Outcome reject(InvalidTableException reason, long start) {
        observer.applied(false, System.nanoTime() - start);
        log.error("table rejected, the previous table stays active reason={}", reason.getMessage());
        return new Outcome(relay.table().revision(), Optional.of(String.valueOf(reason.getMessage())));
    }

    /** Returns the active table as a server sent it. May be called by any thread. */
    public Optional<EdgeTable> active() {
        return Optional.ofNullable(active);
    }

    /**
     * Returns how the rejected table differs from the active one; empty if the newest table is active. May be called by
     * any thread.
     */
    public List<String> differences() {
        EdgeTable desired = rejected;
        EdgeTable applied = active;
        if (desired == null) {
            return List.of();
        }
        return TableDiff.of(applied == null ? new EdgeTable("", 0, List.of()) : applied, desired);
    }

    private void activate(RoutingTable compiled, EdgeTable table) {
        relay.apply(compiled);
        active = table;
        rejected = null;
    }
}
