package dev.vt.control.postgres.lifecycle;

import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs work on a virtual thread, one piece at a time. Each piece returns the delay before the next. Started by one thread. */
final class Lane {
    private static final Logger log = LoggerFactory.getLogger(Lane.class);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    private final String name;
    private final Clock clock;
    private @Nullable Thread thread;
    private volatile Instant next = Instant.MIN;
    private int version;

    Lane(String name, Clock clock) {
        this.name = name;
        this.clock = clock;
    }

    /** Starts the work if the lane is idle, and either the delay has passed or {@code inputVersion} has changed. */
    void offer(int inputVersion, Supplier<Duration> work) {
        if ((thread != null && thread.isAlive())
                || (inputVersion == version && clock.instant().isBefore(next))) {
            return;
        }
        version = inputVersion;
        thread = Thread.ofVirtual().name(name).start(() -> {
            Duration delay = AFTER_FAILURE;
            try {
                delay = work.get();
            } catch (ProblemException e) {
                log.warn(
                        "database change was refused lane={} code={}",
                        name,
                        e.problem().code().code());
            } catch (RuntimeException e) {
                log.error("database work failed lane={}", name, e);
            }
            next = clock.instant().plus(delay);
        });
    }
}
