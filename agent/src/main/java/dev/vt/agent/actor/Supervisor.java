package dev.vt.agent.actor;

import dev.vt.agent.state.StateFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an actor on a virtual thread and restarts it when it throws. The backoff is 100 ms · 2ⁿ, at most 30 s, with up
 * to 25 % jitter. After more than five failures in five minutes the actor is not restarted.
 */
public final class Supervisor {
    private static final Logger log = LoggerFactory.getLogger(Supervisor.class);
    private static final Duration WINDOW = Duration.ofMinutes(5);
    private static final int MAX_FAILURES = 5;
    private static final long FIRST_DELAY_MS = 100;
    private static final Duration DISK_DELAY = Duration.ofSeconds(1);
    private static final long MAX_DELAY_MS = 30_000;

    private final Timeline timeline;
    private final RandomGenerator random;

    public Supervisor(Timeline timeline, RandomGenerator random) {
        this.timeline = timeline;
        this.random = random;
    }

    /** The main loop of an actor. */
    @FunctionalInterface
    public interface Body {
        void run() throws InterruptedException;
    }

    /**
     * @param name the thread name, for example {@code instance/inst_…}
     * @param giveUp called on the actor's thread when the actor will not be restarted
     */
    public Thread start(String name, Body body, Runnable giveUp) {
        return Thread.ofVirtual().name(name).start(() -> supervise(name, body, giveUp));
    }

    private void supervise(String name, Body body, Runnable giveUp) {
        ArrayDeque<Instant> failures = new ArrayDeque<>();
        while (true) {
            try {
                body.run();
                return;
            } catch (InterruptedException e) {
                return;
            } catch (StateFiles.StateException e) {
                // Disk errors do not count as failures: the disk may be full for a long time, and giving up would leave
                // the VM unmanaged.
                log.error("could not save state, retrying actor={}", name, e);
                try {
                    pause(DISK_DELAY);
                } catch (InterruptedException interrupted) {
                    return;
                }
            } catch (RuntimeException | Error e) {
                Instant now = timeline.instant();
                failures.add(now);
                failures.removeIf(seen -> seen.isBefore(now.minus(WINDOW)));
                log.error("actor failed actor={} failures={}", name, failures.size(), e);
                if (failures.size() > MAX_FAILURES) {
                    giveUp.run();
                    return;
                }
                try {
                    pause(delay(failures.size()));
                } catch (InterruptedException interrupted) {
                    return;
                }
            }
        }
    }

    private Duration delay(int failures) {
        long plain = Math.min(MAX_DELAY_MS, FIRST_DELAY_MS << (failures - 1));
        return Duration.ofMillis(plain + random.nextLong(plain / 4 + 1));
    }

    private void pause(Duration delay) throws InterruptedException {
        ReentrantLock lock = new ReentrantLock();
        Condition never = lock.newCondition();
        Instant until = timeline.instant().plus(delay);
        lock.lockInterruptibly();
        try {
            while (timeline.instant().isBefore(until)) {
                timeline.await(lock, never, until);
            }
        } finally {
            lock.unlock();
        }
    }
}
