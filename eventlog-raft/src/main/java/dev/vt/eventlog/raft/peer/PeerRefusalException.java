package dev.vt.eventlog.raft.peer;

import java.io.IOException;

/** Thrown if the peer was reached but responded with an error. */
final class PeerRefusalException extends IOException {
    private static final long serialVersionUID = 1L;

    PeerRefusalException(String reason) {
        super(reason);
    }
}
