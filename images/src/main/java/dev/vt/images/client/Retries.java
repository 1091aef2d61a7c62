package dev.vt.images.client;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Retries transient failures with exponential backoff from 1 s, or after the wait that the registry requests. */
public final class Retries {
    private static final int MAX_RETRIES = 5;
    private static final int MAX_RETRIES_NEVER_REACHED = 2;
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** Waits between attempts. Tests use an implementation that only records the duration. */
    @FunctionalInterface
    public interface Pause {
        void pause(Duration duration) throws InterruptedException;
    }

    /** One attempt. */
    @FunctionalInterface
    interface Attempt<T> {
        T run() throws IOException, InterruptedException;
    }

    private final Pause pause;
    private final int maxRetries;
    private final Duration maxWait;

    public Retries(Pause pause) {
        this(pause, MAX_RETRIES, MAX_WAIT);
    }

    private Retries(Pause pause, int maxRetries, Duration maxWait) {
        this.pause = pause;
        this.maxRetries = maxRetries;
        this.maxWait = maxWait;
    }

    /** One retry, for an API call whose client is waiting. */
    public static Retries brief(Pause pause) {
        return new Retries(pause, 1, Duration.ofSeconds(2));
    }

    public static Retries sleeping() {
        return new Retries(Thread::sleep);
    }

    <T> T run(Attempt<T> attempt) throws InterruptedException {
        return run(attempt, () -> 0);
    }

    /** @param progress a value that increases as attempts make progress; each increase resets the failure count */
    <T> T run(Attempt<T> attempt, LongSupplier progress) throws InterruptedException {
        int failures = 0;
        long reached = progress.getAsLong();
        while (true) {
            try {
                return attempt.run();
            } catch (IOException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException("interrupted during a registry request");
                }
                if (progress.getAsLong() > reached) {
                    reached = progress.getAsLong();
                    failures = 0;
                }
                TransientRegistryException last = e instanceof TransientRegistryException known
                        ? known
                        : new TransientRegistryException(RegistryErrors.interrupted("a transfer from the registry", e));
                int allowed = last.isNeverReached() ? Math.min(maxRetries, MAX_RETRIES_NEVER_REACHED) : maxRetries;
                Duration wait = last.retryAfter().orElse(Duration.ofSeconds(1L << failures));
                if (failures >= allowed || wait.compareTo(maxWait) > 0) {
                    throw last.error();
                }
                failures++;
                pause.pause(wait);
            }
        }
    }
}
