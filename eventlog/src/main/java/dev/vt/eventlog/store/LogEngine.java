package dev.vt.eventlog.store;

import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.EventLog;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Orders the batches of a store and has them applied. The implementations are direct mode, in this module, and Raft.
 * The store starts and closes it. Thread-safe.
 */
public interface LogEngine extends EventLog, AutoCloseable {
    /** Creates the engine of one store. The engine must not access the database before {@link LogEngine#start}. */
    @FunctionalInterface
    interface Factory {
        LogEngine create(EngineContext context);
    }

    /** Called once, when the views are up to date. */
    void start();

    /** Returns why apply has halted; null if it has not. */
    @Nullable
    ApplyHaltedException halted();

    /** Whether this server orders appends and has applied everything that was ordered earlier. */
    boolean leads();

    /** Waits until {@link #leads} is true. Returns false on timeout. */
    boolean awaitLeadership(Duration timeout) throws InterruptedException;

    /** Batches that wait to be applied. */
    int waiting();

    /** Completes the appends that it can and stops its threads. */
    @Override
    void close();
}
