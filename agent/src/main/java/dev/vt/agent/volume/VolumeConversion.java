package dev.vt.agent.volume;

import dev.vt.agent.boot.BootJob;
import dev.vt.agent.boot.BootOutcome;
import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.diskjob.JobThread;
import dev.vt.agent.pool.Pool;
import dev.vt.api.node.PlannedVolume;
import dev.vt.runtime.HostVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link ConversionJob} of one volume. The job belongs to the volume and outlives the instance that asked for
 * it, so a volume that takes longer than an instance may take to start is still converted. Used by the thread of the
 * volume's actor.
 */
final class VolumeConversion {
    private static final Logger log = LoggerFactory.getLogger(VolumeConversion.class);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);
    /** A failure is repeated to instances for this long, because each attempt may read the whole device. */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private final VolumeServices node;
    private final Semaphore permits;
    private final Consumer<Ended> listener;
    private @Nullable Running running;
    private @Nullable Failure failure;

    /**
     * The result of a job.
     *
     * @param origin that of the new device; null if the original is still in place
     */
    record Ended(Running job, JobResult result, @Nullable HostOrigin origin) {}

    /**
     * A job that has started.
     *
     * @param done completed when it has ended, whatever the result
     */
    record Running(JobThread<PlannedVolume> thread, CompletableFuture<Void> done) {}

    private record Failure(String message, long sizeBytes, Instant retryAt) {}

    /** @param listener called on the job's thread; must pass the result to {@link #ended} */
    VolumeConversion(VolumeServices node, Semaphore permits, Consumer<Ended> listener) {
        this.node = node;
        this.permits = permits;
        this.listener = listener;
    }

    /** Returns the future that completes when the running job has ended; empty if none runs. */
    Optional<CompletableFuture<Void>> running() {
        return Optional.ofNullable(running).map(Running::done);
    }

    /** Returns the message of a failure that is too recent to retry. A resize allows a retry immediately. */
    Optional<String> recentFailure(PlannedVolume volume) {
        return Optional.ofNullable(failure)
                .filter(last -> last.sizeBytes() == volume.sizeBytes())
                .filter(last -> node.timeline().instant().isBefore(last.retryAt()))
                .map(Failure::message);
    }

    /** Starts a job, and returns the record that reports it. */
    VolumeRecord begin(Pool pool, HostVolumes host, VolumeRecord volume) {
        log.info("volume conversion started volume={}", volume.id());
        AtomicReference<HostOrigin> origin = new AtomicReference<>();
        CompletableFuture<Running> self = new CompletableFuture<>();
        JobThread<PlannedVolume> thread = new JobThread<>(
                volume.planned(),
                "conversion of " + volume.id(),
                node.timeline().instant().plus(ConversionJob.LIMIT),
                permits,
                new ConversionJob(pool, node.tools(), host, volume.planned(), origin::set),
                result -> listener.accept(new Ended(self.join(), result, origin.get())));
        running = new Running(thread, new CompletableFuture<>());
        self.complete(running);
        thread.start();
        return volume.withReason(BootJob.CONVERTING, "copying the files to a file system that a container can use");
    }

    /** Returns the record after a job. The caller saves it, and then completes {@link Running#done}. */
    VolumeRecord ended(Ended end, VolumeRecord volume) {
        if (end.job().equals(running)) {
            running = null;
        }
        PlannedVolume converted = end.job().thread().job();
        if (end.origin() != null) {
            log.info("volume converted volume={}", volume.id());
            return volume.withHostOrigin(end.origin())
                    .withStatus(volume.status(), Math.max(volume.sizeBytes(), converted.sizeBytes()));
        }
        if (end.job().thread().isDropped()) {
            return volume.withReason("", "");
        }
        String message = end.result().reason().equals(BootOutcome.CONVERSION_FAILED)
                ? end.result().detail()
                : "the copy failed (" + end.result().reason() + "); see the agent's log: journalctl -u vt-agent";
        log.warn("volume was not converted volume={} detail={}", volume.id(), message);
        failure = new Failure(
                message, converted.sizeBytes(), node.timeline().instant().plus(RETRY_DELAY));
        return volume.withReason(BootOutcome.CONVERSION_FAILED, message);
    }

    /** Cancels the running job, which still reports its end. */
    void cancel() {
        if (running != null && !running.thread().isDropped()) {
            running.thread().drop();
        }
    }

    /** Cancels the running job when the actor stops, and waits for it. */
    void shutDown() {
        cancel();
        try {
            if (running != null) {
                running.thread().awaitEnd(SHUTDOWN_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
