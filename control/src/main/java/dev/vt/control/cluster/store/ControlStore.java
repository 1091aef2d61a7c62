package dev.vt.control.cluster.store;

import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventLog;
import dev.vt.eventlog.EventReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.SideRecord;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.store.EventStore;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handle through which features use this server's event store. It is created before the store opens, because
 * opening needs the features' projections. Using it before then is a bug. Thread-safe once {@link #open} has returned.
 */
public final class ControlStore implements StateReader, EventLog, EventReader, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ControlStore.class);
    private static final Duration READ_OWN_WRITE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMillis(100);
    private static final Set<String> UNREACHABLE = Set.of("08", "53", "57", "58");

    private @Nullable volatile EventStore store;
    private volatile EventSchemas schemas = EventSchemas.builder().build();
    private volatile Consumer<Batch> guard = batch -> {};
    private volatile UnaryOperator<Batch> beforeAppend = UnaryOperator.identity();

    /**
     * Opens the store. Call it once, before any other method.
     *
     * @param known the event schemas, whose feature levels are enforced on append
     */
    public void open(EventSchemas known, Supplier<EventStore> opener) {
        schemas = known;
        open(opener);
    }

    /** Like {@link #open(EventSchemas, Supplier)}, without enforcing feature levels. */
    public void open(Supplier<EventStore> opener) {
        if (store != null) {
            throw new IllegalStateException("the store is already open");
        }
        store = opener.get();
    }

    /** Sets a check that runs before each append, and refuses a batch by throwing {@link ProblemException}. */
    public void guard(Consumer<Batch> check) {
        guard = check;
    }

    /** Sets a step that runs after the guard, and returns the batch to append. It may append other batches first. */
    public void beforeAppend(UnaryOperator<Batch> step) {
        beforeAppend = step;
    }

    public EventStore store() {
        EventStore open = store;
        if (open == null) {
            throw new IllegalStateException("the store is not open yet");
        }
        return open;
    }

    @Override
    public AppendResult append(Batch batch) {
        requireFeatureLevel(batch);
        guard.accept(batch);
        try {
            return visible(store().log().append(beforeAppend.apply(batch)));
        } catch (ApplyHaltedException e) {
            log.error("cannot append, apply has halted batch={}", batch.batchId(), e);
            throw new ProblemException(
                    Problem.of(ErrorCode.APPLY_HALTED, "the event log has halted; an operator must intervene"));
        }
    }

    /**
     * Waits briefly for this server to catch up with the leader, so that a caller reads its own write, or retries a
     * rejected one with newer views.
     */
    private AppendResult visible(AppendResult result) {
        try {
            if (result instanceof AppendResult.Applied(long first, long last)) {
                if (!await(last, READ_OWN_WRITE_TIMEOUT)) {
                    log.info("this server is behind the leader event={}", last);
                }
            } else if (result instanceof AppendResult.Rejected && !store().leads()) {
                awaitBeyond(head(), CATCH_UP_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return result;
    }

    /**
     * Refuses events that not all servers can read yet. A feature that writes such events should check the level first.
     */
    private void requireFeatureLevel(Batch batch) {
        int needed = batch.events().stream()
                .mapToInt(event -> schemas.level(event.type(), event.version()))
                .max()
                .orElse(1);
        // A new cluster starts at the level of the server that creates it.
        boolean founding =
                batch.events().stream().anyMatch(event -> event.type().equals("cluster.created"));
        if (needed > 1 && !founding && needed > featureLevel()) {
            throw new ProblemException(Problem.of(
                            ErrorCode.NOT_SUPPORTED,
                            "this operation requires feature level " + needed + ", which not all servers support yet")
                    .withHint("run the same version on every server: vt cluster servers"));
        }
    }

    /** Returns the cluster's feature level, which all servers support. */
    public int featureLevel() {
        return new Clusters(this).current().map(Cluster::featureLevel).orElse(1);
    }

    @Override
    public <T> T read(Function<Handle, T> query) {
        return reachable(() -> store().views().read(query::apply));
    }

    @Override
    public Optional<SideRecord> side(String kind, String key) {
        return reachable(() -> store().sideRecords().find(kind, key));
    }

    @Override
    public List<StoredEvent> events(long afterEventId, int limit) {
        return read(afterEventId, limit, EventFilter.ALL).events();
    }

    @Override
    public EventReader.Page read(long after, int limit, EventFilter filter) {
        return reachable(() -> store().events().read(after, limit, filter));
    }

    @Override
    public long head() {
        return store().events().head();
    }

    @Override
    public long awaitBeyond(long eventId, Duration timeout) throws InterruptedException {
        return store().events().awaitBeyond(eventId, timeout);
    }

    @Override
    public boolean await(long eventId, Duration limit) throws InterruptedException {
        return awaitBeyond(eventId - 1, limit) >= eventId;
    }

    /** Reports an unreachable database as {@code unavailable} instead of an internal error. */
    private static <T> T reachable(Supplier<T> query) {
        try {
            return query.get();
        } catch (RuntimeException e) {
            if (isUnreachable(e)) {
                log.warn("the database is not responding", e);
                throw new ProblemException(Problem.of(ErrorCode.UNAVAILABLE, "the database is not responding"));
            }
            throw e;
        }
    }

    /** SQLSTATE classes: connection, resources, operator intervention, system error. */
    private static boolean isUnreachable(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLTransientConnectionException) {
                return true;
            }
            if (cause instanceof SQLException sql && sql.getSQLState() != null) {
                return UNREACHABLE.contains(sql.getSQLState().substring(0, 2));
            }
        }
        return false;
    }

    @Override
    public void close() {
        EventStore open = store;
        if (open != null) {
            open.close();
        }
    }
}
