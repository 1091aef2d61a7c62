package dev.vt.agent.diskjob;

import dev.vt.agent.pool.PoolException;
import dev.vt.agent.pool.ToolException;
import dev.vt.backup.BackupException;
import dev.vt.backup.Cancellation;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one disk job on its own platform thread, because the system calls that copy blocks would pin a virtual thread.
 * Calls {@code ended} exactly once, after the job has removed its temporary data.
 *
 * @param <J> the job's description in the plan
 */
public final class JobThread<J> {
    private static final Logger log = LoggerFactory.getLogger(JobThread.class);

    /** The code of a job. */
    @FunctionalInterface
    public interface Body {
        JobResult run(Cancellation cancellation) throws InterruptedException;

        /** Returns the detail to report if {@link #run} throws. There is none by default, because tenants see it. */
        default String detail(Exception failure) {
            return "";
        }

        /** Returns a body that reports the causes of its failures, for a job whose result only operators see. */
        default Body withCauses() {
            Body plain = this;
            return new Body() {
                @Override
                public JobResult run(Cancellation cancellation) throws InterruptedException {
                    return plain.run(cancellation);
                }

                @Override
                public String detail(Exception failure) {
                    return Causes.of(failure);
                }
            };
        }
    }

    private final J job;
    private final String name;
    private final Instant deadline;
    private final Cancellation cancellation = new Cancellation();
    private final Thread thread;
    private volatile boolean dropped;

    /**
     * @param name the ids of the job and its subject, for logs
     * @param permits the node's concurrency limit for this kind of job; a permit is acquired first
     * @param ended called on the job's thread
     */
    public JobThread(J job, String name, Instant deadline, Semaphore permits, Body body, Consumer<JobResult> ended) {
        this.job = job;
        this.name = name;
        this.deadline = deadline;
        this.thread =
                Thread.ofPlatform().name("job/" + name).daemon().unstarted(() -> ended.accept(run(permits, body)));
    }

    public void start() {
        thread.start();
    }

    public J job() {
        return job;
    }

    /** Returns when the job times out. */
    public Instant deadline() {
        return deadline;
    }

    /** Cancels the job, which then fails with {@code timeout}. */
    public void cancel() {
        cancellation.cancel();
        thread.interrupt();
    }

    /** Cancels a job that has left the plan. Its result is not reported. */
    public void drop() {
        dropped = true;
        cancel();
    }

    public boolean isCancelled() {
        return cancellation.isCancelled();
    }

    public boolean isDropped() {
        return dropped;
    }

    public void awaitEnd(Duration limit) throws InterruptedException {
        thread.join(limit);
    }

    private JobResult run(Semaphore permits, Body body) {
        boolean permitted = false;
        try {
            permits.acquire();
            permitted = true;
            return body.run(cancellation);
        } catch (PoolException e) {
            return failed(
                    e.problem() == PoolException.Problem.CANCELLED
                            ? "driver_error"
                            : e.problem().code(),
                    e,
                    body);
        } catch (BackupException e) {
            return failed(e.problem().code(), e, body);
        } catch (ToolException e) {
            return failed("driver_error", e, body);
        } catch (InterruptedException e) {
            return failed("driver_error", e, body);
        } catch (RuntimeException | Error e) {
            log.error("job failed unexpectedly job={}", name, e);
            return JobResult.failed("driver_error", "agent_internal");
        } finally {
            if (permitted) {
                permits.release();
            }
        }
    }

    private JobResult failed(String code, Exception cause, Body body) {
        String reason = cancellation.isCancelled() ? "timeout" : code;
        // The source of a successful migration also ends this way.
        if (dropped) {
            log.debug("job left the plan job={}", name, cause);
        } else {
            log.warn("job failed job={} reason={}", name, reason, cause);
        }
        return JobResult.failed(reason, cancellation.isCancelled() ? "" : body.detail(cause));
    }
}
