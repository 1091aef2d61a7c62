package dev.vt.backup;

import dev.vt.backup.BackupException.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A running restic process. The thread that started it owns it and must outlive it; two virtual threads read its
 * output. Cancellation kills the process, which makes every pending call return.
 */
final class ResticProcess implements AutoCloseable {
    private static final int MAX_OUTPUT = 1 << 20;
    private static final int MAX_ERRORS = 2048;
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Process process;
    private final Cancellation.Registration registration;
    private final OutputTail errors;
    private @Nullable OutputTail output;

    ResticProcess(Process process, Cancellation cancellation) {
        this.process = process;
        this.errors = new OutputTail(process.getErrorStream(), MAX_ERRORS);
        this.registration = cancellation.onCancel(process::destroyForcibly);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Kills the process, so that it cannot mistake a closed input for the end of the stream. */
    void kill() {
        process.destroyForcibly();
    }

    /** @return false if the process has exited; {@link #finish} returns its status */
    boolean write(byte[] bytes, int count) {
        output();
        try {
            process.getOutputStream().write(bytes, 0, count);
            process.getOutputStream().flush();
            return true;
        } catch (IOException e) {
            awaitExitOrKill();
            return false;
        }
    }

    /** @return the number of bytes read, or −1 at the end of the output; {@link #finish} then returns the status */
    int read(byte[] buffer) {
        try {
            return process.getInputStream().read(buffer);
        } catch (IOException e) {
            // Killed by a cancellation, which closes the pipe.
            awaitExitOrKill();
            return -1;
        }
    }

    /** Closes the input and waits for the process to exit, with no practical time limit. */
    ResticSession.Result finish() {
        return finish(Duration.ofDays(7), Duration.ofDays(7), () -> false);
    }

    /**
     * Like {@link #finish}, for commands that transfer no volume data. Fails early if the store rejects the
     * credentials, because retries cannot help.
     *
     * @param maxIdle the time that restic may wait for the store. Time in which it computes or waits for a CPU does not
     *     count: restic has a low priority, so on a busy host its key derivation alone can take minutes.
     */
    ResticSession.Result finishWithin(Duration maxIdle, Duration maxTotal) {
        return finish(maxIdle, maxTotal, () -> ResticErrors.isRetryingRejectedRequest(errors.soFar()));
    }

    private ResticSession.Result finish(Duration maxIdle, Duration maxTotal, BooleanSupplier shouldAbort) {
        output();
        closeInput();
        long begin = System.nanoTime();
        Duration idle = Duration.ZERO;
        while (!awaitEnd(POLL_INTERVAL)) {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - begin);
            if (!ThreadStates.isRunnable(process.pid())) {
                idle = idle.plus(POLL_INTERVAL);
            }
            boolean storeFails = shouldAbort.getAsBoolean() || idle.compareTo(maxIdle) >= 0;
            if (storeFails || elapsed.compareTo(maxTotal) >= 0) {
                process.destroyForcibly();
                // The retry messages give the cause. No message means that the store does not respond.
                Problem problem = ResticErrors.problem(errors.text());
                throw new BackupException(
                        storeFails && problem == Problem.ENGINE_FAILED ? Problem.STORE_UNREACHABLE : problem,
                        "restic did not finish in " + elapsed.toSeconds() + " s: " + errors.text());
            }
        }
        return new ResticSession.Result(process.exitValue(), output().text(), errors.text());
    }

    private void closeInput() {
        try (OutputStream input = process.getOutputStream()) {
            input.flush();
        } catch (IOException e) {
            // The process exited without reading all input; its exit code gives the cause.
            awaitExitOrKill();
        }
    }

    private boolean awaitEnd(Duration limit) {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new BackupException(Problem.ENGINE_FAILED, "interrupted", e);
        }
    }

    /** Waits briefly for the process to exit after its pipe broke, then kills it. */
    private void awaitExitOrKill() {
        if (!awaitEnd(EXIT_TIMEOUT)) {
            process.destroyForcibly();
        }
    }

    private OutputTail output() {
        OutputTail reading = output;
        if (reading == null) {
            reading = new OutputTail(process.getInputStream(), MAX_OUTPUT);
            output = reading;
        }
        return reading;
    }

    @Override
    public void close() {
        registration.close();
        process.destroyForcibly();
    }

    /** The tail of an output stream of the process. The stream is drained so that the process never blocks. */
    private static final class OutputTail {
        /** Guarded by its own monitor. */
        private final StringBuilder text = new StringBuilder();

        private final Thread reader;

        OutputTail(InputStream stream, int maxLength) {
            reader = Thread.ofVirtual().name("restic-output").start(() -> read(stream, maxLength));
        }

        private void read(InputStream stream, int maxLength) {
            byte[] buffer = new byte[8192];
            try (stream) {
                for (int n = stream.read(buffer); n >= 0; n = stream.read(buffer)) {
                    synchronized (text) {
                        text.append(new String(buffer, 0, n, StandardCharsets.UTF_8));
                        if (text.length() > 2 * maxLength) {
                            text.delete(0, text.length() - maxLength);
                        }
                    }
                }
            } catch (IOException e) {
                synchronized (text) {
                    text.append("(output truncated: ").append(e.getMessage()).append(')');
                }
            }
        }

        String soFar() {
            synchronized (text) {
                return text.toString().strip();
            }
        }

        String text() {
            try {
                reader.join(EXIT_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return soFar();
        }
    }
}
