package dev.vt.eventlog;

import dev.vt.eventlog.apply.Arguments;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.spi.JdbiPlugin;
import org.jdbi.v3.core.statement.StatementBuilder;
import org.jdbi.v3.core.statement.StatementContext;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;
import org.jdbi.v3.core.transaction.DelegatingTransactionHandler;
import org.jdbi.v3.core.transaction.TransactionHandler;
import org.jspecify.annotations.Nullable;

/**
 * Buffers view writes whose result is not needed and sends them together, so that a view does not cost a round trip per
 * event. The buffer is flushed before any other statement on the handle, before its commit, and when it holds
 * {@value #MAX_BUFFERED} writes, so buffering is not observable. A rollback discards it. One per handle; used by the handle's
 * thread.
 *
 * <p><b>Architecture Invariant:</b> the resulting rows do not depend on how writes are grouped. Only writes to
 * different tables that read no other table are reordered ({@link WriteStatement}).
 */
public final class ViewWrites implements StatementBuilder {
    /** The maximum number of buffered writes. */
    public static final int MAX_BUFFERED = 1000;

    /** Up to this many writes are sent in order as one multi-statement, in one round trip. */
    private static final int SMALL_BATCH = 8;

    /** The limit of the statement cache, which is well above the number of statements in the program. */
    private static final int MAX_CACHED_STATEMENTS = 2000;

    private record Author(String projection, StoredEvent event) {}

    private record Write(
            WriteStatement text,
            @Nullable Author author,
            @Nullable Object[] arguments) {}

    private final Handle handle;
    private final StatementBuilder statements;
    private final Map<String, WriteStatement> texts = new HashMap<>();
    private List<Write> waiting = new ArrayList<>();
    private @Nullable Author author;
    private int bufferLimit = MAX_BUFFERED;
    private boolean unclear;

    private ViewWrites(Handle handle, StatementBuilder statements) {
        this.handle = handle;
        this.statements = statements;
    }

    /** @throws IllegalStateException if the handle does not have the {@link #plugin} */
    public static ViewWrites of(Handle tx) {
        if (tx.getStatementBuilder() instanceof ViewWrites writes) {
            return writes;
        }
        throw new IllegalStateException("this handle cannot write views");
    }

    /** Returns the Jdbi plugin that gives every handle a write buffer. */
    public static JdbiPlugin plugin() {
        return new Plugin();
    }

    /**
     * Buffers a statement. It runs before anything could observe the delay.
     *
     * @param sql from a bounded set of statements, with a question mark per argument
     * @param arguments text, numbers, times, bytes, booleans, or an array of one of them
     */
    public void add(String sql, @Nullable Object... arguments) {
        add(text(sql), arguments);
    }

    /** Like {@link #add}, with named parameters: bind each {@code :name}, then call {@link Named#add}. */
    public Named update(String sql) {
        return new Named(text(sql));
    }

    /** A write whose named parameters are being bound. */
    public final class Named {
        private final WriteStatement text;
        private final Map<String, @Nullable Object> values = new HashMap<>();

        private Named(WriteStatement text) {
            this.text = text;
        }

        public Named bind(String name, @Nullable Object value) {
            values.put(name, value);
            return this;
        }

        public void add() {
            List<String> names = text.names();
            @Nullable Object[] arguments = new @Nullable Object[names.size()];
            for (int i = 0; i < arguments.length; i++) {
                if (!values.containsKey(names.get(i))) {
                    throw new IllegalStateException("not bound: " + names.get(i));
                }
                arguments[i] = values.get(names.get(i));
            }
            ViewWrites.this.add(text, arguments);
        }
    }

    private WriteStatement text(String sql) {
        if (texts.size() >= MAX_CACHED_STATEMENTS) {
            texts.clear();
        }
        return texts.computeIfAbsent(sql, WriteStatement::new);
    }

    private void add(WriteStatement text, @Nullable Object... arguments) {
        if (!handle.isInTransaction()) {
            throw new IllegalStateException("views must be written in a transaction");
        }
        waiting.add(new Write(text, author, arguments));
        if (waiting.size() >= bufferLimit) {
            send();
        }
    }

    /**
     * Applies an event to a projection.
     *
     * @throws ApplyHaltedException if the projection or a buffered write fails
     */
    public void project(Projection projection, StoredEvent event) {
        author = new Author(projection.name(), event);
        try {
            projection.apply(event, handle);
        } catch (ApplyHaltedException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new ApplyHaltedException(failed(author), e);
        } finally {
            author = null;
        }
    }

    /**
     * Runs work that consists of whole transactions. If writes that were sent together fail, it runs the work again
     * without buffering, so that the exception names the projection and event.
     */
    public static <T> T withPreciseErrors(Handle handle, Supplier<T> work) {
        ViewWrites writes = of(handle);
        writes.unclear = false;
        try {
            return work.get();
        } catch (ApplyHaltedException e) {
            if (!writes.unclear) {
                throw e;
            }
            writes.bufferLimit = 1;
            try {
                return work.get();
            } catch (ApplyHaltedException named) {
                throw named;
            } catch (RuntimeException other) {
                e.addSuppressed(other);
                throw e;
            } finally {
                writes.bufferLimit = MAX_BUFFERED;
            }
        }
    }

    /** Runs whole transactions without buffering. */
    public static void unbuffered(Handle handle, Runnable work) {
        ViewWrites writes = of(handle);
        writes.bufferLimit = 1;
        try {
            work.run();
        } finally {
            writes.bufferLimit = MAX_BUFFERED;
        }
    }

    /**
     * Flushes the buffer.
     *
     * @throws ApplyHaltedException if a write fails
     */
    public void send() {
        if (waiting.isEmpty()) {
            return;
        }
        List<Write> writes = waiting;
        waiting = new ArrayList<>();
        if (writes.size() <= SMALL_BATCH) {
            sendAsOne(writes);
            return;
        }
        Map<String, List<Write>> tables = new LinkedHashMap<>();
        for (Write write : writes) {
            String table = write.text().table();
            if (table == null) {
                tables.values().forEach(this::sendRuns);
                tables.clear();
                sendRun(List.of(write));
            } else {
                tables.computeIfAbsent(table, name -> new ArrayList<>()).add(write);
            }
        }
        tables.values().forEach(this::sendRuns);
    }

    private void sendAsOne(List<Write> writes) {
        String sql = writes.size() == 1
                ? writes.getFirst().text().sql()
                : writes.stream().map(write -> write.text().sql()).collect(Collectors.joining(";\n"));
        try (PreparedStatement statement = handle.getConnection().prepareStatement(sql)) {
            int bound = 0;
            for (Write write : writes) {
                bound = Arguments.bind(statement, bound, write.arguments());
            }
            statement.execute();
        } catch (SQLException e) {
            throw halted(writes, sql, e);
        }
    }

    /** Sends the writes to one table in order, combining consecutive writes with the same statement. */
    private void sendRuns(List<Write> writes) {
        int start = 0;
        for (int end = 1; end <= writes.size(); end++) {
            if (end == writes.size()
                    || writes.get(end).text() != writes.get(start).text()) {
                sendRun(writes.subList(start, end));
                start = end;
            }
        }
    }

    private void sendRun(List<Write> run) {
        WriteStatement text = run.getFirst().text();
        if (run.size() > SMALL_BATCH && text.sizes().size() > 1) {
            Optional<WriteColumns> columns =
                    WriteColumns.of(run.stream().map(Write::arguments).toList());
            if (columns.isPresent()) {
                sendColumns(text.ofColumns(columns.get().types()), run, columns.get());
                return;
            }
        }
        int sent = 0;
        for (int rows : text.sizes()) {
            int whole = (run.size() - sent) / rows * rows;
            if (whole > 0) {
                sendRows(text.of(rows), run.subList(sent, sent + whole), rows);
                sent += whole;
            }
        }
    }

    private void sendRows(String sql, List<Write> writes, int rows) {
        try (PreparedStatement statement = handle.getConnection().prepareStatement(sql)) {
            for (int i = 0; i < writes.size(); i += rows) {
                int bound = 0;
                for (Write write : writes.subList(i, i + rows)) {
                    bound = Arguments.bind(statement, bound, write.arguments());
                }
                statement.addBatch();
            }
            statement.executeBatch();
        } catch (SQLException e) {
            throw halted(writes, sql, e);
        }
    }

    private void sendColumns(String sql, List<Write> writes, WriteColumns columns) {
        try (PreparedStatement statement = handle.getConnection().prepareStatement(sql)) {
            Arguments.bind(statement, 0, columns.arrays());
            statement.execute();
        } catch (SQLException e) {
            throw halted(writes, sql, e);
        }
    }

    private RuntimeException halted(List<Write> writes, String sql, SQLException e) {
        // Omit the bound values, which may be user data.
        UnableToExecuteStatementException cause =
                new UnableToExecuteStatementException("cannot write view [" + sql + "]", e, null);
        List<Author> authors = new ArrayList<>();
        for (Write write : writes) {
            if (write.author() != null && !authors.contains(write.author())) {
                authors.add(write.author());
            }
        }
        if (authors.isEmpty()) {
            return cause;
        }
        if (authors.size() == 1) {
            return new ApplyHaltedException(failed(authors.getFirst()), cause);
        }
        unclear = true;
        TreeSet<String> names = new TreeSet<>();
        authors.forEach(one -> names.add(one.projection()));
        return new ApplyHaltedException(
                "projection " + String.join(" or ", names) + " failed on an event from "
                        + authors.getFirst().event().eventId() + " to "
                        + authors.getLast().event().eventId(),
                cause);
    }

    private static String failed(Author author) {
        return "projection " + author.projection() + " failed on event "
                + author.event().eventId() + " " + author.event().type();
    }

    private void forget() {
        waiting.clear();
    }

    // Jdbi calls one of these methods before it runs any statement.

    @Override
    public Statement create(Connection connection, StatementContext context) throws SQLException {
        send();
        return statements.create(connection, context);
    }

    @Override
    public PreparedStatement create(Connection connection, String sql, StatementContext context) throws SQLException {
        send();
        return statements.create(connection, sql, context);
    }

    @Override
    public CallableStatement createCall(Connection connection, String sql, StatementContext context)
            throws SQLException {
        send();
        return statements.createCall(connection, sql, context);
    }

    @Override
    public void close(Connection connection, String sql, Statement statement) throws SQLException {
        statements.close(connection, sql, statement);
    }

    @Override
    public void close(Connection connection) {
        statements.close(connection);
    }

    private static final class Plugin implements JdbiPlugin {
        @Override
        public void customizeJdbi(Jdbi jdbi) {
            jdbi.setTransactionHandler(new Transactions(jdbi.getTransactionHandler()));
        }

        @Override
        public Handle customizeHandle(Handle handle) {
            return handle.setStatementBuilder(new ViewWrites(handle, handle.getStatementBuilder()));
        }
    }

    /** Flushes or discards the buffer at transaction boundaries. */
    private static final class Transactions extends DelegatingTransactionHandler {
        Transactions(TransactionHandler plain) {
            super(plain);
        }

        @Override
        public void begin(Handle handle) {
            of(handle).forget();
            super.begin(handle);
        }

        @Override
        public void commit(Handle handle) {
            of(handle).send();
            super.commit(handle);
        }

        @Override
        public void rollback(Handle handle) {
            of(handle).forget();
            super.rollback(handle);
        }

        @Override
        public void savepoint(Handle handle, String name) {
            of(handle).send();
            super.savepoint(handle, name);
        }

        @Override
        public void rollbackToSavepoint(Handle handle, String name) {
            of(handle).forget();
            super.rollbackToSavepoint(handle, name);
        }
    }
}
