package dev.vt.cli.shell;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Delivers Ctrl-C to a running command. The signal handler's thread calls {@link #raise}, which wakes the command's
 * thread from a pause and closes the connections it reads from, so that it can exit cleanly. {@link Thread#interrupt()}
 * is not enough, because blocking socket reads ignore it.
 */
public final class Interrupts {
    private final CountDownLatch raised = new CountDownLatch(1);
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();

    /** Signals Ctrl-C. Called by the signal handler's thread; idempotent. */
    public void raise() {
        raised.countDown();
        open.forEach(Interrupts::close);
    }

    public boolean raised() {
        return raised.getCount() == 0;
    }

    /** @return false if the user pressed Ctrl-C before or during the pause */
    public boolean pause(Duration length) {
        try {
            return !raised.await(length.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Closes the connection on Ctrl-C, unless {@link #forget} is called first. */
    public void watch(Closeable connection) {
        open.add(connection);
        if (raised()) {
            close(connection);
        }
    }

    public void forget(Closeable connection) {
        open.remove(connection);
    }

    private static void close(Closeable connection) {
        try {
            connection.close();
        } catch (IOException closedAlready) {
            // The reader of the connection reports the error.
        }
    }
}
