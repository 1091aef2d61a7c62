package dev.vt.agent.logforward;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A connection to a log collector. Used only by its forwarder's thread. */
interface LogExporter extends Closeable {
    /**
     * Sends records in order. May block while the collector reads them, but fails if it stalls.
     *
     * @throws IOException if they may not have been delivered; they are then sent again on a new connection
     */
    void send(List<ObjectNode> records) throws IOException, InterruptedException;

    /**
     * Returns the time after which sent records count as delivered if {@link #check} succeeds. Zero if {@link #send}
     * waits for an acknowledgement.
     */
    Duration deliveryDelay();

    /** @throws IOException if the most recently sent records may be lost */
    void check() throws IOException;

    /** Thrown when the collector asks the sender to back off. */
    final class BusyException extends IOException {
        private static final long serialVersionUID = 1L;

        private final Duration wait;

        BusyException(String message, Duration wait) {
            super(message);
            this.wait = wait;
        }

        /** Returns the requested delay, or zero if the collector gave none. */
        Duration retryAfter() {
            return wait;
        }
    }

    /** Opens a connection. */
    @FunctionalInterface
    interface Opener {
        /** @param losses notified of records that the collector rejects permanently */
        LogExporter open(Losses losses) throws IOException;
    }

    /** Counts records that will never be delivered. */
    @FunctionalInterface
    interface Losses {
        void lost(long records);
    }
}
