package dev.vt.runtime.host;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program on the host and waits for it to exit. */
public final class HostCommand {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private HostCommand() {}

    /** Thrown when a program is missing, fails or times out. */
    public static final class CommandException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public CommandException(String message, Throwable cause) {
            super(message, cause);
        }

        public CommandException(String message) {
            super(message);
        }
    }

    /**
     * @return its standard output and standard error
     * @throws CommandException if it could not be run or exited with a non-zero status
     */
    public static String run(List<String> argv) {
        return run(argv, "");
    }

    /**
     * Like {@link #run(List)}.
     *
     * @param input its standard input, for data that is too long or too sensitive for an argument
     */
    public static String run(List<String> argv, String input) {
        return run(argv, input, 1 << 20);
    }

    static String run(List<String> argv, String input, int maxOutputBytes) {
        ProcessBuilder builder = new ProcessBuilder(argv).redirectErrorStream(true);
        builder.environment().put("PATH", PATH);
        builder.environment().put("LC_ALL", "C");
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new CommandException("could not run " + argv.getFirst(), e);
        }
        try {
            write(process, input);
            String output = new String(process.getInputStream().readNBytes(maxOutputBytes), StandardCharsets.UTF_8);
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new CommandException(argv.getFirst() + " timed out after " + TIMEOUT.toSeconds() + " s");
            }
            if (process.exitValue() != 0) {
                throw new CommandException(
                        String.join(" ", argv) + " exited with status " + process.exitValue() + ": " + output.strip());
            }
            return output;
        } catch (IOException e) {
            throw new CommandException("could not read from " + argv.getFirst(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("interrupted while running " + argv.getFirst(), e);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Ignores the write error of a program that has exited, because its exit status reports the cause. */
    private static void write(Process process, String input) throws IOException {
        try (OutputStream out = process.getOutputStream()) {
            out.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            if (process.isAlive()) {
                throw e;
            }
        }
    }
}
