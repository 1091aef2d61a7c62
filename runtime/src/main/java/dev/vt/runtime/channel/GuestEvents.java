package dev.vt.runtime.channel;

import java.util.List;

/**
 * Receives a guest's events. Methods are called on the channel's virtual threads, and no method is called concurrently
 * with itself. A slow {@link #log} delays only the log stream, and the guest then drops its oldest lines; a slow
 * {@link #status} delays the whole channel.
 */
public interface GuestEvents {
    /** Receives a new status, or the latest one again after a handshake. It is acknowledged when this returns. */
    void status(GuestStatus status);

    default void metrics(GuestMetrics metrics) {}

    /** Returns the highest stored {@link LogRecord#seq} of this boot, or 0. Called when the log stream opens. */
    long logStoredUpTo();

    /** Receives records in increasing {@code seq} order. More credit is granted when this returns. */
    void log(List<LogRecord> records);

    /** Whether the guest waits for all its log credit to return, as proof that every record is stored. */
    default boolean confirmsLog() {
        return false;
    }

    /**
     * Returns the canonical secrets file when the guest requests it. The channel wipes the array after sending it.
     *
     * @throws SecretsUnavailableException if it is unavailable; the guest's boot fails with that detail
     */
    byte[] secrets() throws SecretsUnavailableException;

    /**
     * Called once when an opened channel ends for any reason, after all other events are delivered. The workload may
     * still be running.
     */
    void lost(ChannelException cause);
}
