package dev.vt.agent.boot;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * A task that runs on its own virtual thread, in parallel with the caller. It has finished when {@link #close} returns.
 */
final class BackgroundTask implements AutoCloseable {
    private final FutureTask<@Nullable Void> task;

    private BackgroundTask(FutureTask<@Nullable Void> task) {
        this.task = task;
    }

    /** @param work must finish in bounded time */
    static BackgroundTask start(String name, Runnable work) {
        FutureTask<@Nullable Void> task = new FutureTask<>(work, null);
        Thread.ofVirtual().name(name).start(task);
        return new BackgroundTask(task);
    }

    /** Waits for the task and rethrows its exception, if any. */
    void await() throws InterruptedException {
        try {
            task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failed) {
                throw failed;
            }
            throw new IllegalStateException("background task failed", e.getCause());
        }
    }

    /**
     * Waits for the task, even if interrupted. Ignores its failure, because a caller that skipped {@link #await} is
     * already handling another one.
     */
    @Override
    public void close() {
        boolean interrupted = false;
        while (!task.isDone()) {
            try {
                await();
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (RuntimeException e) {
                break;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
