package dev.vt.control.compute.disktransfer;

import dev.vt.control.compute.disktransfer.TransferFailure.Reason;
import dev.vt.images.ImageException;
import dev.vt.images.disk.DiskException;
import dev.vt.images.registry.RegistryException;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One import or export. Its own thread does the work; request threads read its state and may cancel it. */
abstract class Transfer {
    private static final Logger log = LoggerFactory.getLogger(Transfer.class);

    private final String id;
    private final Thread thread;
    private boolean ended;
    private @Nullable TransferFailure failure;

    Transfer(String id) {
        this.id = id;
        this.thread = Thread.ofPlatform().daemon().name("disk-transfer/" + id).unstarted(this::run);
    }

    /** Returns only if the transfer succeeded. */
    abstract void work() throws IOException, InterruptedException;

    /** Returns the response that describes the current state. */
    abstract Record view();

    final String id() {
        return id;
    }

    final void start() {
        thread.start();
    }

    final void cancel() {
        end(new TransferFailure(Reason.CANCELLED, "the transfer was cancelled", "start it again"));
        thread.interrupt();
    }

    final synchronized boolean hasEnded() {
        return ended;
    }

    final synchronized @Nullable TransferFailure failure() {
        return failure;
    }

    private synchronized void end(@Nullable TransferFailure cause) {
        if (!ended) {
            ended = true;
            failure = cause;
            log.info("disk transfer ended transfer={} result={}", id, cause == null ? "succeeded" : cause.detail());
        }
    }

    private void run() {
        try {
            work();
            end(null);
        } catch (IOException | InterruptedException | RuntimeException e) {
            Optional<TransferFailure> known = explain(e);
            if (known.isEmpty() && !hasEnded()) {
                log.warn("disk transfer failed transfer={}", id, e);
            }
            end(known.orElseGet(() -> new TransferFailure(
                    Reason.CONVERSION_FAILED,
                    "the transfer was interrupted: " + e.getMessage(),
                    "try again; the server's log has details under " + id)));
        }
    }

    /** A failure of the input reaches this thread as the cause of another. */
    private static Optional<TransferFailure> explain(@Nullable Throwable thrown) {
        if (thrown == null) {
            return Optional.empty();
        }
        String detail = String.valueOf(thrown.getMessage());
        return switch (thrown) {
            case TransferException e -> Optional.of(e.failure());
            case DiskException e -> Optional.of(new TransferFailure(Reason.DISK_REFUSED, detail, e.fix()));
            case ImageException e ->
                Optional.of(new TransferFailure(
                        Reason.DOWNLOAD_FAILED, detail, e.fix().orElse("try again")));
            case RegistryException _ ->
                Optional.of(new TransferFailure(
                        Reason.STORAGE_FAILED, "cannot store the image: " + detail, "vt cluster status"));
            default -> explain(thrown.getCause());
        };
    }
}
