package dev.vt.eventlog.raft;

import dev.vt.eventlog.AppendResult;
import java.io.IOException;
import java.time.Duration;

/** Forwards a batch to the leader ({@link RaftEventLog#appendFromServer}). Thread-safe. */
@FunctionalInterface
public interface BatchTransport {
    /** Does not forward, so that appends succeed only on the leader. */
    BatchTransport NONE = (leaderId, batch, within) -> new AppendResult.Unknown("not the leader");

    /** @throws IOException if the leader did not respond; the batch may still be applied */
    AppendResult append(String leaderId, byte[] batch, Duration within) throws IOException;
}
