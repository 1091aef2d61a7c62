package dev.vt.runtime.qemu;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Runs a step that must complete even if its caller is cancelled by an interrupt. */
final class Uninterruptible {
    /** A step that ends by itself, or when the VMM exits. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException, InterruptedException;
    }

    private Uninterruptible() {}

    /** Runs the step on its own thread and waits for it. An interrupt stays pending for the caller. */
    static void run(Step step) throws IOException {
        CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        Thread.ofVirtual().name(Thread.currentThread().getName()).start(() -> {
            try {
                step.run();
                done.complete(null);
            } catch (IOException | InterruptedException | RuntimeException | Error e) {
                done.completeExceptionally(e);
            }
        });
        try {
            done.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case null, default -> throw e;
            }
        }
    }
}
