package dev.vt.control.framework.http;

import dev.vt.kernel.ErrorCategory;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a stream or session within five seconds after its caller has lost access. Each watch has its own virtual thread, so a
 * client that stops reading cannot delay the check. Thread-safe.
 *
 * <p>A server that is cut off from the leader or from its database cannot learn of a revocation. It reports
 * {@code stale_server} before the five seconds are over; an ordinary leader election is shorter than that.
 */
public final class AccessWatch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AccessWatch.class);
    private static final Duration PERIOD = Duration.ofMillis(750);
    private static final Duration MAX_UNCONFIRMED = Duration.ofSeconds(4);

    private final ClusterRole role;
    private final Runnable authorize;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** The {@link System#nanoTime} up to which the caller is known to have had access. */
    private long confirmed;

    AccessWatch(ClusterRole role, Runnable authorize, long now) {
        this.role = role;
        this.authorize = authorize;
        this.confirmed = now;
    }

    /**
     * @param authorize throws {@link ProblemException} if the caller would be refused now
     * @param onLoss called at most once, on the watch's thread, with the code of the refusal or {@code stale_server}
     */
    public static AccessWatch start(ClusterRole role, Runnable authorize, Consumer<ErrorCode> onLoss) {
        AccessWatch watch = new AccessWatch(role, authorize, System.nanoTime());
        Thread.ofVirtual().name("access-watch").start(() -> watch.run(onLoss));
        return watch;
    }

    private void run(Consumer<ErrorCode> onLoss) {
        try {
            while (!closed.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
                Optional<ErrorCode> loss = check(System.nanoTime());
                if (loss.isPresent()) {
                    onLoss.accept(loss.get());
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Empty while the caller has access. */
    Optional<ErrorCode> check(long now) {
        try {
            Optional<Duration> silence = role.departed() && !role.executes() ? Optional.empty() : role.sinceLeader();
            authorize.run();
            if (silence.isPresent() && now - silence.get().toNanos() - confirmed > 0) {
                confirmed = now - silence.get().toNanos();
            }
        } catch (RuntimeException e) {
            if (e instanceof ProblemException refusal
                    && isFinal(refusal.problem().code())) {
                return Optional.of(refusal.problem().code());
            }
            log.warn("cannot check the access of an open stream", e);
        }
        return now - confirmed > MAX_UNCONFIRMED.toNanos() ? Optional.of(ErrorCode.STALE_SERVER) : Optional.empty();
    }

    private static boolean isFinal(ErrorCode code) {
        return code.category() == ErrorCategory.AUTH || code.category() == ErrorCategory.NOT_FOUND;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
