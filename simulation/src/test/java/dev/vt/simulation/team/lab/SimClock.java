package dev.vt.simulation.team.lab;

import dev.vt.agent.actor.Timeline;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * The clock of the server and the agents: real time plus the steps that the test adds. It starts in the past and never
 * passes the present, because TLS checks certificates against the real clock. Thread-safe.
 */
final class SimClock extends Clock implements Timeline {
    private record Waiter(Lock lock, Condition condition, Instant until) {}

    private final Map<Thread, Waiter> waiters = new ConcurrentHashMap<>();
    private volatile Duration behind;

    SimClock(Duration behind) {
        this.behind = behind;
    }

    Duration remaining() {
        return behind;
    }

    synchronized void advance(Duration step) {
        behind = behind.minus(step);
        Instant now = instant();
        for (Waiter waiter : waiters.values()) {
            if (!waiter.until().isAfter(now)) {
                waiter.lock().lock();
                try {
                    waiter.condition().signalAll();
                } finally {
                    waiter.lock().unlock();
                }
            }
        }
    }

    @Override
    public Instant instant() {
        return Instant.now().minus(behind);
    }

    @Override
    @SuppressWarnings("WaitNotInLoop") // The contract requires the caller to loop.
    public void await(Lock lock, Condition condition, Instant until) throws InterruptedException {
        waiters.put(Thread.currentThread(), new Waiter(lock, condition, until));
        try {
            Instant now = instant();
            if (now.isBefore(until)) {
                condition.awaitNanos(
                        (until.isAfter(now.plus(MAX_WAIT)) ? MAX_WAIT : Duration.between(now, until)).toNanos());
            }
        } finally {
            waiters.remove(Thread.currentThread());
        }
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
