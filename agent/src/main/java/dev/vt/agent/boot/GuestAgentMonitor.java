package dev.vt.agent.boot;

import dev.vt.runtime.GuestAgent;
import dev.vt.runtime.GuestAgent.State;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the QEMU guest agent of one VM on its own virtual thread, and serializes the requests to it. The guest agent never thaws on
 * its own, so each probe thaws a guest that is frozen without a current freeze. That covers a lost thaw, a freeze that completes after
 * its timeout, a stuck copy and a crash of this process. Thread-safe.
 */
final class GuestAgentMonitor {
    /** The longest time for which a running guest is left frozen. */
    static final Duration MAX_FREEZE = Duration.ofSeconds(60);

    private static final Logger log = LoggerFactory.getLogger(GuestAgentMonitor.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

    private final String vmId;
    private final GuestAgent agent;
    private final LongSupplier nanoTime;

    /** Held during each request, and guards {@link #frozenUntil}. Fair, so that probes of a silent agent starve no caller. */
    private final ReentrantLock requests = new ReentrantLock(true);

    private long frozenUntil;
    private volatile State state = State.UNKNOWN;

    GuestAgentMonitor(String vmId, GuestAgent agent, LongSupplier nanoTime) {
        this.vmId = vmId;
        this.agent = agent;
        this.nanoTime = nanoTime;
        this.frozenUntil = nanoTime.getAsLong();
    }

    /** @param running whether the VM is not paused, so that the guest can answer */
    void start(BooleanSupplier open, BooleanSupplier running) {
        Thread.ofVirtual().name("guest-agent/" + vmId).start(() -> {
            try {
                while (open.getAsBoolean()) {
                    if (running.getAsBoolean()) {
                        probe();
                    }
                    Thread.sleep(PROBE_INTERVAL);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    State state() {
        return state;
    }

    void probe() throws InterruptedException {
        request("probe", () -> {
            if (agent.isFrozen(TIMEOUT) && nanoTime.getAsLong() - frozenUntil >= 0) {
                log.warn("thawing a guest that was left frozen vm={}", vmId);
                agent.thaw(TIMEOUT);
            }
            return true;
        });
    }

    /** Returns whether the guest's file systems are now frozen. They are thawed after {@code thawAfter} at the latest. */
    boolean freeze(Duration thawAfter, Duration timeout) throws InterruptedException {
        return request("freeze", () -> {
            long until = nanoTime.getAsLong() + thawAfter.toNanos();
            boolean frozen = agent.freeze(timeout) > 0;
            if (frozen) {
                frozenUntil = until;
            }
            return frozen;
        });
    }

    /** If the guest does not confirm it, the next probe repeats it. */
    void thaw() throws InterruptedException {
        requests.lock();
        try {
            frozenUntil = nanoTime.getAsLong();
            request("thaw", () -> {
                agent.thaw(TIMEOUT);
                return true;
            });
        } finally {
            requests.unlock();
        }
    }

    /** Returns whether the guest agent received the request. A silent one is not tried, to save the grace period. */
    boolean shutDown(Duration timeout) throws InterruptedException {
        return state != State.NOT_RESPONDING
                && request("shutdown", () -> {
                    agent.shutDown(timeout);
                    return true;
                });
    }

    private interface Request {
        boolean run() throws IOException, InterruptedException;
    }

    /** Returns false if the request failed. */
    private boolean request(String name, Request request) throws InterruptedException {
        requests.lockInterruptibly();
        try {
            if (!agent.isListening()) {
                record(State.NOT_RUNNING);
                return false;
            }
            boolean result = request.run();
            record(State.RESPONDING);
            return result;
        } catch (IOException e) {
            log.debug("guest agent request failed vm={} request={}", vmId, name, e);
            record(e instanceof GuestAgent.RefusedException ? State.RESPONDING : State.NOT_RESPONDING);
            return false;
        } finally {
            requests.unlock();
        }
    }

    private void record(State next) {
        if (next != state) {
            state = next;
            log.info("guest agent state changed vm={} state={}", vmId, next);
        }
    }
}
