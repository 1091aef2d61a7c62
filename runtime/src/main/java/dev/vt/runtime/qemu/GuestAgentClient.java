package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.GuestAgent;
import dev.vt.runtime.UnixChannel;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Speaks the protocol of the QEMU guest agent. Each request has its own connection and virtual thread, and starts by synchronizing,
 * because the port may still hold the answers to earlier requests. No text from the guest leaves this class.
 */
final class GuestAgentClient implements GuestAgent {
    /** The most that one request reads, including stale answers. */
    static final int MAX_BYTES = 64 << 10;

    /** Resets the agent's parser, and precedes its answer to a synchronization. It cannot occur in UTF-8. */
    private static final int DELIMITER = 0xff;

    private static final Duration LINGER = Duration.ofMillis(200);

    /** Reports whether the guest has opened the port. */
    interface Port {
        boolean isOpen() throws IOException;
    }

    private final Path socket;
    private final Port port;

    GuestAgentClient(Path socket, Port port) {
        this.socket = socket;
        this.port = port;
    }

    @Override
    public boolean isListening() throws IOException {
        return port.isOpen();
    }

    @Override
    public boolean isFrozen(Duration timeout) throws IOException, InterruptedException {
        return execute("guest-fsfreeze-status", true, timeout).asText().equals("frozen");
    }

    @Override
    public int freeze(Duration timeout) throws IOException, InterruptedException {
        return execute("guest-fsfreeze-freeze", true, timeout).asInt();
    }

    @Override
    public void thaw(Duration timeout) throws IOException, InterruptedException {
        execute("guest-fsfreeze-thaw", true, timeout);
    }

    @Override
    public void shutDown(Duration timeout) throws IOException, InterruptedException {
        execute("guest-shutdown", false, timeout);
    }

    private JsonNode execute(String command, boolean answers, Duration timeout)
            throws IOException, InterruptedException {
        FutureTask<JsonNode> request = new FutureTask<>(() -> exchange(command, answers));
        Thread.ofVirtual().name("guest-agent " + socket).start(request);
        try {
            return request.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("the guest agent did not answer " + command + " in " + timeout.toMillis() + " ms", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException(command + " failed", e.getCause());
        } finally {
            request.cancel(true); // the interrupt closes the socket
        }
    }

    private JsonNode exchange(String command, boolean answers) throws IOException, InterruptedException {
        try (UnixChannel line = UnixChannel.connect(socket)) {
            Answers input = new Answers(line.input());
            int id = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
            ObjectNode sync = Json.object().put("execute", "guest-sync-delimited");
            sync.putObject("arguments").put("id", id);
            line.output().write(DELIMITER);
            send(line, sync);
            while (input.next().path("return").asLong() != id) {
                // A stale answer.
            }
            send(line, Json.object().put("execute", command));
            if (!answers) {
                // QEMU may discard what it has not read when the connection closes.
                Thread.sleep(LINGER);
                return Json.object();
            }
            JsonNode answer = input.next();
            if (!answer.has("return")) {
                throw new RefusedException(command);
            }
            return answer.path("return");
        }
    }

    private static void send(UnixChannel line, ObjectNode request) throws IOException {
        line.output().write((request + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static final class Answers {
        private final InputStream input;
        private int left = MAX_BYTES;

        Answers(InputStream input) {
            this.input = new BufferedInputStream(input);
        }

        /** Returns the next line, or an empty object if it is not JSON. */
        JsonNode next() throws IOException {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int next = read(); next != '\n'; next = read()) {
                if (next == DELIMITER) {
                    line.reset();
                } else {
                    line.write(next);
                }
            }
            try {
                return Json.parse(line.toByteArray());
            } catch (IllegalArgumentException e) {
                return Json.object();
            }
        }

        private int read() throws IOException {
            if (left-- == 0) {
                throw new IOException("the guest agent sent more than " + MAX_BYTES + " bytes");
            }
            int next = input.read();
            if (next < 0) {
                throw new IOException("the guest agent's port was closed");
            }
            return next;
        }
    }
}
