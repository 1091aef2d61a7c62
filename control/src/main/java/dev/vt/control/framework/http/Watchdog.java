package dev.vt.control.framework.http;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Enforces timeouts on slow clients. It interrupts a connection's thread that has waited too long, which closes the
 * socket of a virtual thread. One daemon thread checks four times a second. Thread-safe.
 */
final class Watchdog implements AutoCloseable {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final int WAITING = 0;
    private static final int DONE = 1;
    private static final int FIRED = 2;

    /** A timeout for one wait of the thread that created it. */
    final class Guard implements AutoCloseable {
        private final Thread waiter = Thread.currentThread();
        private final long deadline;
        private final BooleanSupplier abort;
        private final AtomicInteger state = new AtomicInteger(WAITING);

        Guard(Duration limit, BooleanSupplier abort) {
            this.abort = abort;
            this.deadline = System.nanoTime() + limit.toNanos();
        }

        private void check(long now) {
            if (now - deadline > 0 || abort.getAsBoolean()) {
                guards.remove(this);
                if (state.compareAndSet(WAITING, FIRED)) {
                    waiter.interrupt();
                }
            }
        }

        /**
         * Ends the wait. If it timed out, the connection is lost, but the interrupt flag is cleared so that the thread
         * can clean up.
         */
        @Override
        public void close() {
            guards.remove(this);
            if (!state.compareAndSet(WAITING, DONE) && Thread.currentThread().equals(waiter)) {
                Thread.interrupted();
            }
        }
    }

    private final Map<Guard, Boolean> guards = new ConcurrentHashMap<>();
    /** The guards for request headers, which start and end in different calls on the same thread. */
    private final Map<Thread, Guard> heads = new ConcurrentHashMap<>();

    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread =
            Thread.ofPlatform().name("http-watchdog").daemon().unstarted(this::watch);

    void start() {
        thread.start();
    }

    Guard within(Duration limit) {
        return within(limit, () -> false);
    }

    /** @param abort ends the wait before the limit; called on the watchdog's thread */
    Guard within(Duration limit, BooleanSupplier abort) {
        Guard guard = new Guard(limit, abort);
        guards.put(guard, true);
        return guard;
    }

    /** Starts the timeout for the headers, after the request line has arrived. */
    void startHeaders(Duration limit) {
        end(heads.put(Thread.currentThread(), within(limit)));
    }

    void endHeaders() {
        end(heads.remove(Thread.currentThread()));
    }

    private static void end(@Nullable Guard guard) {
        if (guard != null) {
            guard.close();
        }
    }

    private void watch() {
        try {
            while (!closing.await(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                long now = System.nanoTime();
                guards.keySet().forEach(guard -> guard.check(now));
                heads.keySet().removeIf(waiter -> !waiter.isAlive());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the number of active guards. */
    int waiting() {
        return guards.size();
    }

    @Override
    public void close() {
        closing.countDown();
    }
}
