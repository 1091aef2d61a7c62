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

/** Checks tables, puts them in force and keeps them. Used by one thread at a time. */
public final class TableApplier {
    private static final Logger log = LoggerFactory.getLogger(TableApplier.class);

    private final Relay relay;
    private final TableCompiler compiler;
    private final TableStore store;
    private final Observer observer;
    /** What a server said last, as far as it could be read; it is what the next change is made to. */
    private @Nullable EdgeTable said;

    private volatile @Nullable EdgeTable inForce;
    private volatile @Nullable EdgeTable refused;

    /** Told of each table once it is decided. */
    @FunctionalInterface
    public interface Observer {
        /** @param nanos that it took, of a refused one to be refused */
        void applied(boolean inForce, long nanos);
    }

    public TableApplier(EdgeIdentity identity, Relay relay, TableStore store, Observer observer) {
        this.relay = relay;
        this.compiler = new TableCompiler(identity.edgeId(), identity.clusterId());
        this.store = store;
        this.observer = observer;
    }

    /**
     * What became of a table.
     *
     * @param rejection why it was refused; the old one stays in force (C2)
     */
    public record Outcome(long revision, Optional<String> rejection) {}

    /** Puts the newest good table of earlier runs in force. @return its revision, 0 if there is none */
    public long restore() throws IOException {
        boolean found = store.offer(table -> {
            long start = System.nanoTime();
            putInForce(compiler.compile(table), table);
            observer.applied(true, System.nanoTime() - start);
            log.info(
                    "saved table in force revision={} routes={}",
                    table.revision(),
                    table.routes().size());
        });
        return found ? relay.table().revision() : 0;
    }

    /**
     * Applies a whole table from a server. An older one than that in force changes nothing; one of the same revision may say more,
     * because a server reads the revision before the routes.
     */
    public Outcome apply(InputStream json) {
        long start = System.nanoTime();
        said = null;
        EdgeTable table;
        try {
            table = TableReader.table(json);
        } catch (InvalidTableException e) {
            return refuse(e, start);
        }
        said = sharing(table);
        return apply(said, start);
    }

    /** The same table, in which what stays is not there a second time. */
    private EdgeTable sharing(EdgeTable table) {
        EdgeTable before = inForce;
        if (before == null || !before.clusterId().equals(table.clusterId())) {
            return table;
        }
        EdgeTable same = EdgeTableChange.between(before, table).applyTo(before);
        // Unless a route is there twice, which is to be refused.
        return same.routes().size() == table.routes().size() ? same : table;
    }

    /**
     * Applies what changed since the last table, or change, that the server sent.
     *
     * @throws InvalidTableException if it cannot be read, or is of a table that is not there: only a whole one helps then
     */
    public Outcome applyChange(InputStream json) {
        long start = System.nanoTime();
        EdgeTableChange change = TableReader.change(json);
        EdgeTable before = said;
        if (before == null || before.revision() != change.since()) {
            throw new InvalidTableException("a change since revision " + change.since() + ", which is not there");
        }
        said = change.applyTo(before);
        return apply(said, start);
    }

    private Outcome apply(EdgeTable table, long start) {
        if (table.revision() < relay.table().revision()) {
            return new Outcome(relay.table().revision(), Optional.empty());
        }
        RoutingTable compiled;
        try {
            compiled = compiler.compile(table);
        } catch (InvalidTableException e) {
            refused = table;
            return refuse(e, start);
        }
        try {
            // First: whoever has been served by a table is served by it after a crash as well.
            EdgeTable before = inForce;
            if (before == null) {
                store.save(table);
            } else {
                store.save(table, EdgeTableChange.between(before, table));
            }
        } catch (IOException e) {
            log.error("table could not be saved, it is put in force all the same revision={}", table.revision(), e);
        }
        putInForce(compiled, table);
        observer.applied(true, System.nanoTime() - start);
        log.info(
                "table in force revision={} routes={} took_ms={}",
                table.revision(),
                table.routes().size(),
                Duration.ofNanos(System.nanoTime() - start).toMillis());
        return new Outcome(table.revision(), Optional.empty());
    }

    private Outcome refuse(InvalidTableException reason, long start) {
        observer.applied(false, System.nanoTime() - start);
        log.error("table refused, the old one stays reason={}", reason.getMessage());
        return new Outcome(relay.table().revision(), Optional.of(String.valueOf(reason.getMessage())));
    }

    /** The table that is active, as a server sent it. May be called by any thread. */
    public Optional<EdgeTable> inForce() {
        return Optional.ofNullable(inForce);
    }

    /** What is desired and not in force, because it was refused; empty if the newest table is in force. May be called by any thread. */
    public List<String> differences() {
        EdgeTable desired = refused;
        EdgeTable applied = inForce;
        if (desired == null) {
            return List.of();
        }
        return TableDiff.of(applied == null ? new EdgeTable("", 0, List.of()) : applied, desired);
    }

    private void putInForce(RoutingTable compiled, EdgeTable table) {
        relay.apply(compiled);
        inForce = table;
        refused = null;
    }
}
