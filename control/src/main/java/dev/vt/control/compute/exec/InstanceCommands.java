package dev.vt.control.compute.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.proto.OpenExec;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs commands in instances for the server itself, without a grant or a session record. Thread-safe; calls block. */
public final class InstanceCommands {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final byte STDERR = 0x03;
    private static final int MAX_FRAME = 32 << 10;
    private static final int MAX_ERROR_BYTES = 600;

    /** Writes the standard input of a command. It runs on its own thread. */
    @FunctionalInterface
    public interface Input {
        Input NONE = _ -> {};

        void writeTo(OutputStream stdin) throws IOException;
    }

    /** @param variables may contain secrets */
    public record Command(List<String> argv, Map<String, String> variables, Input input, Duration timeout) {
        @Override
        public String toString() {
            return "Command[redacted]";
        }
    }

    private final ExecRelays relays;
    private final IdSource ids;

    public InstanceCommands(ExecRelays relays, IdSource ids) {
        this.relays = relays;
        this.ids = ids;
    }

    /**
     * Starts a command and returns its standard output, which ends normally only if the command succeeded. Reading throws
     * {@link CommandFailedException} if it failed, and another {@link IOException} if its result is unknown. Closing ends the command.
     *
     * @param abandoned ends the command when it becomes true
     */
    public InputStream start(String nodeId, String instanceId, Command command, BooleanSupplier abandoned)
            throws IOException {
        String id = ids.next("exec");
        OpenExec request = OpenExec.newBuilder()
                .setExecId(id)
                .setInstanceId(instanceId)
                .addAllArgv(command.argv())
                .putAllEnv(command.variables())
                .setStdin(true)
                .setMaxDurationS((int) command.timeout().toSeconds())
                .build();
        ExecRelay relay = relays.open(nodeId, request).orElseThrow(() -> new IOException("the node is not connected"));
        Running running = new Running(id, relay, command.timeout().plus(CONNECT_TIMEOUT), abandoned);
        try {
            if (!relay.awaitAttached(CONNECT_TIMEOUT)) {
                running.close();
                throw new IOException("the node did not answer");
            }
        } catch (InterruptedException e) {
            running.close();
            throw interrupted();
        }
        Thread.ofVirtual().name("command-input").start(() -> running.feed(command.input()));
        return running;
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }

    /** The caller's thread reads, while another runs {@link #feed}. */
    private final class Running extends InputStream {
        private final String id;
        private final ExecRelay relay;
        private final long deadline;
        private final BooleanSupplier abandoned;
        private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        private ByteBuffer output = ByteBuffer.allocate(0);
        private boolean succeeded;
        private volatile @Nullable IOException inputFailure;

        Running(String id, ExecRelay relay, Duration timeout, BooleanSupplier abandoned) {
            this.id = id;
            this.relay = relay;
            this.deadline = System.nanoTime() + timeout.toNanos();
            this.abandoned = abandoned;
        }

        /** Sends no end of input after a failure, so that the command cannot mistake a part for the whole. */
        void feed(Input input) {
            try {
                input.writeTo(new OutputStream() {
                    @Override
                    public void write(int b) throws IOException {
                        write(new byte[] {(byte) b}, 0, 1);
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        for (int from = offset; from < offset + length; from += MAX_FRAME) {
                            send(ExecFrame.of(
                                    ExecFrame.STDIN,
                                    Arrays.copyOfRange(bytes, from, Math.min(from + MAX_FRAME, offset + length))));
                        }
                    }
                });
                send(ExecFrame.control(Json.object().put("type", "eof")));
            } catch (ClosedChannelException ended) {
                // The command needed no more input, or the reader reports the lost connection.
            } catch (IOException e) {
                inputFailure = e;
            } catch (RuntimeException e) {
                inputFailure = new IOException("cannot write the input of a command", e);
            }
        }

        private void send(byte[] frame) throws IOException {
            try {
                if (!relay.toNode(frame)) {
                    throw new ClosedChannelException();
                }
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }

        @Override
        public int read() throws IOException {
            return hasOutput() ? output.get() & 0xff : -1;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (!hasOutput()) {
                return -1;
            }
            int count = Math.min(length, output.remaining());
            output.get(into, offset, count);
            return count;
        }

        private boolean hasOutput() throws IOException {
            while (!output.hasRemaining() && !succeeded) {
                byte[] frame = nextFrame();
                switch (frame[0]) {
                    case ExecFrame.STDOUT -> output = ByteBuffer.wrap(frame, 1, frame.length - 1);
                    case STDERR -> errors.write(frame, 1, Math.min(frame.length - 1, MAX_ERROR_BYTES - errors.size()));
                    case ExecFrame.EXIT -> exited(Arrays.copyOfRange(frame, 1, frame.length));
                    default -> {}
                }
            }
            return output.hasRemaining();
        }

        private byte[] nextFrame() throws IOException {
            while (!abandoned.getAsBoolean() && System.nanoTime() - deadline < 0) {
                IOException failure = inputFailure;
                if (failure != null) {
                    throw failure;
                }
                try {
                    byte[] frame = relay.next(POLL);
                    if (frame != null && frame.length == 0) {
                        throw new IOException("the connection to the node was lost");
                    } else if (frame != null) {
                        return frame;
                    }
                } catch (InterruptedException e) {
                    throw interrupted();
                }
            }
            throw new IOException("the command was cancelled or timed out");
        }

        private void exited(byte[] message) throws IOException {
            JsonNode exit;
            try {
                exit = Json.parse(message);
            } catch (IllegalArgumentException e) {
                throw new IOException("the instance sent an invalid exit status", e);
            }
            String reason = exit.path("reason").asText();
            int code = exit.path("exit_code").asInt(-1);
            if (!reason.equals("exited")) {
                throw new IOException("the command was interrupted: "
                        + printable(reason.substring(0, Math.min(reason.length(), 40))));
            }
            if (code != 0) {
                String text = printable(errors.toString(UTF_8));
                throw new CommandFailedException(text.isEmpty() ? "exit code " + code : text);
            }
            succeeded = true;
        }

        private static String printable(String text) {
            return text.replaceAll("[\\p{Cc} ]+", " ").strip();
        }

        @Override
        public void close() {
            relays.forget(id, relay);
        }
    }
}
