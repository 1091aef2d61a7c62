package dev.vt.runtime.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** The timer of a simulated host. */
public interface SimTime {
    /** Runs a task after the delay. With a zero delay, it starts immediately on its own thread. */
    void after(Duration delay, Runnable task);

    /** Returns a timer that uses real time. */
    static SimTime real() {
        return (delay, task) -> Thread.ofVirtual().name("sim-timer").start(() -> {
            try {
                Thread.sleep(delay);
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** A clock that advances only when {@link #advance} is called. Thread-safe. */
    final class Manual implements SimTime {
        private final PriorityQueue<Timer> timers =
                new PriorityQueue<>(Comparator.comparing(Timer::due).thenComparingLong(Timer::order));
        private Duration now = Duration.ZERO;
        private long orders;

        private record Timer(Duration due, long order, Runnable task) {}

        @Override
        public void after(Duration delay, Runnable task) {
            if (delay.isZero()) {
                Thread.ofVirtual().name("sim-timer").start(task);
                return;
            }
            synchronized (this) {
                timers.add(new Timer(now.plus(delay), orders++, task));
            }
        }

        /** Moves the clock and runs what is due, in order of time, on the caller's thread. */
        public void advance(Duration by) {
            List<Runnable> due = new ArrayList<>();
            synchronized (this) {
                now = now.plus(by);
                while (!timers.isEmpty() && timers.peek().due().compareTo(now) <= 0) {
                    due.add(timers.remove().task());
                }
            }
            due.forEach(Runnable::run);
        }
    }
}
