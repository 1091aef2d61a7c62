package dev.vt.eventlog.raft;

import dev.vt.eventlog.store.SnapshotRequest;
import java.io.IOException;
import java.io.InputStream;

/** Fetches another server's state ({@link dev.vt.eventlog.store.SnapshotSource}); one thread at a time. */
@FunctionalInterface
public interface SnapshotTransport {
    /**
     * @param serverId the leader's id
     * @return the snapshot stream, which the caller must close
     * @throws IOException if the leader is unreachable or refuses; the request is retried later
     */
    InputStream fetch(String serverId, SnapshotRequest request) throws IOException;
}
