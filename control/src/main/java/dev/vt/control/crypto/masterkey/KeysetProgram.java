package dev.vt.control.crypto.masterkey;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An external program that prints the keyset, so that the keys are not stored on disk: {@code systemd-creds cat},
 * {@code age -d} or a KMS client. It runs without a shell and may prompt on the terminal. It is named in
 * {@code master.key}, which only its owner can write.
 *
 * @param command an absolute path and its arguments
 */
record KeysetProgram(List<String> command) {
    /** Long enough for an operator to find and type a passphrase. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private static final int MAX_BYTES = 64 << 10;
    private static final String MEMBER = "command";

    KeysetProgram {
        command = List.copyOf(command);
        if (command.isEmpty() || !command.getFirst().startsWith("/")) {
            throw new IllegalArgumentException("the program must be given as an absolute path");
        }
    }

    /** Returns empty if the file holds the keys themselves. */
    static Optional<KeysetProgram> of(JsonNode file) {
        if (!file.has(MEMBER)) {
            return Optional.empty();
        }
        List<String> command = new ArrayList<>();
        file.path(MEMBER).forEach(word -> command.add(word.asText()));
        return Optional.of(new KeysetProgram(command));
    }

    ObjectNode json() {
        ObjectNode out = Json.object();
        command.forEach(out.putArray(MEMBER)::add);
        return out;
    }

    /**
     * Runs the program and returns its output, which the caller must wipe.
     *
     * @throws MasterKeyUnavailableException if it cannot be run, fails, or prints nothing
     */
    byte[] run() {
        return run(LIMIT);
    }

    byte[] run(Duration limit) {
        Process process = start();
        Thread guard = Thread.ofVirtual().name("keyset-program").start(() -> end(process, limit));
        try (InputStream printed = process.getInputStream()) {
            byte[] keyset = printed.readNBytes(MAX_BYTES);
            int exit = process.waitFor();
            if (exit != 0 || keyset.length == 0) {
                Arrays.fill(keyset, (byte) 0);
                throw new MasterKeyUnavailableException(
                        exit == 0 ? name() + " printed no master keys" : name() + " exited with code " + exit);
            }
            return keyset;
        } catch (IOException e) {
            throw new MasterKeyUnavailableException("cannot read from " + name(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MasterKeyUnavailableException("interrupted while waiting for " + name(), e);
        } finally {
            guard.interrupt();
            kill(process);
        }
    }

    private Process start() {
        try {
            return new ProcessBuilder(command)
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException e) {
            throw new MasterKeyUnavailableException("cannot run " + name(), e);
        }
    }

    /** Leaves a program alone that has exited: killing it would close its output before that is read. */
    private static void end(Process process, Duration limit) {
        try {
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                kill(process);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Also kills its descendants: one that keeps the pipe open would block the reader. */
    private static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** Omits the arguments, which may be sensitive. */
    private String name() {
        return "the program " + command.getFirst() + " named in the master key file";
    }

    @Override
    public String toString() {
        return command.getFirst();
    }
}
