package dev.vt.runtime;

import java.io.IOException;
import java.time.Duration;

/**
 * The QEMU guest agent of a VM that boots by firmware. The guest is untrusted: it may answer late, wrongly or never. A request that
 * times out may still be executed. One call at a time.
 */
public interface GuestAgent {
    /** What the node knows about a guest agent. */
    enum State {
        RESPONDING,
        NOT_RESPONDING,
        /** Nothing in the guest has opened the port. */
        NOT_RUNNING,
        /** The VM has no port, because an earlier release started it. */
        RESTART_REQUIRED,
        UNKNOWN
    }

    /** The agent answered with an error, for example because the guest has disabled the command. */
    final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        public RefusedException(String command) {
            super("the guest agent refused " + command);
        }
    }

    /** Returns whether a program in the guest has opened the port. It does not involve the guest. */
    boolean isListening() throws IOException;

    boolean isFrozen(Duration timeout) throws IOException, InterruptedException;

    /** Flushes and freezes all file systems until {@link #thaw}, and returns their number. The guest has no timer of its own. */
    int freeze(Duration timeout) throws IOException, InterruptedException;

    void thaw(Duration timeout) throws IOException, InterruptedException;

    /** Asks the guest to power off. The agent does not confirm that. */
    void shutDown(Duration timeout) throws IOException, InterruptedException;
}
