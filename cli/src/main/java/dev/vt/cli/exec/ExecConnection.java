package dev.vt.cli.exec;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.AccessLoss;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The client side of an exec session. The socket's thread writes the output, and a virtual thread reads stdin. If the
 * session has a grace period, it is resumed through any server after a lost connection.
 */
final class ExecConnection {
    private static final int CHUNK = 32 * 1024;
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Session session;
    private final Doc grant;
    private final ExecTerminal screen;
    private final Duration grace;
    /** The number of output bytes received, which the node does not resend after a reconnect. */
    private final AtomicLong received = new AtomicLong();

    private volatile boolean ended;
    private @Nullable ExecSocket socket;

    /** @param grace how long the session waits for a disconnected client; zero disables resuming */
    ExecConnection(Session session, Doc grant, ExecTerminal screen, Duration grace) {
        this.session = session;
        this.grant = grant;
        this.screen = screen;
        this.grace = grace;
    }

    /** @return the remote exit code, 128 + n for a signal */
    int run() throws InterruptedException {
        Thread input = Thread.ofVirtual().name("exec-stdin").unstarted(this::pumpInput);
        screen.onResize(() -> control(Map.of("type", "resize", "cols", screen.columns(), "rows", screen.rows())));
        Doc token = grant;
        try {
            while (true) {
                ExecSocket open = ExecSocket.connect(
                        session,
                        token,
                        Map.of("cols", screen.columns(), "rows", screen.rows(), "received_bytes", received.get()),
                        this::accept);
                Closeable atInterrupt = () -> open.end().completeExceptionally(interrupted());
                session.shell().interrupts().watch(atInterrupt);
                use(open);
                if (input.getState() == Thread.State.NEW) {
                    input.start();
                }
                try {
                    return exitCode(open.end().get());
                } catch (ExecutionException e) {
                    Throwable cause = e.getCause() == null ? e : e.getCause();
                    boolean asked = cause instanceof CliException known
                            && known.error().code().equals("interrupted");
                    if (grace.isZero() || asked) {
                        throw ExecSocket.lost(cause);
                    }
                    token = resume(cause);
                } finally {
                    session.shell().interrupts().forget(atInterrupt);
                    open.close();
                }
            }
        } finally {
            ended = true;
            use(null);
            input.interrupt();
        }
    }

    private static CliException interrupted() {
        return new CliException(CliError.interrupted());
    }

    /** Requests a new session token, retrying until the grace period expires. */
    private Doc resume(Throwable why) {
        use(null);
        session.err().print("\r\n[connection lost, reconnecting]\r\n");
        String id = grant.str("resource.id");
        Instant last = session.shell().clock().instant().plus(grace);
        while (true) {
            try {
                return session.api()
                        .raw(
                                "POST",
                                session.target().orgPath() + "/exec-sessions/" + id + "/resume",
                                null,
                                session.shell().keys().get(),
                                "resuming " + id);
            } catch (CliException e) {
                if (!e.error().retryable() || !session.shell().clock().instant().isBefore(last)) {
                    e.addSuppressed(why);
                    throw e;
                }
            }
            if (!session.pause(RETRY)) {
                throw interrupted();
            }
        }
    }

    private synchronized void use(@Nullable ExecSocket next) {
        socket = next;
        notifyAll();
    }

    /** Blocks until there is a connection. Returns null once the session has ended. */
    private synchronized @Nullable ExecSocket awaitSocket() {
        try {
            while (socket == null && !ended) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
        return socket;
    }

    private void control(Map<String, Object> message) {
        ExecSocket to;
        synchronized (this) {
            to = socket;
        }
        if (to != null) {
            to.control(message);
        }
    }

    private void pumpInput() {
        byte[] buffer = new byte[CHUNK];
        EscapeSequence escape = new EscapeSequence();
        try {
            InputStream in = screen.input();
            for (int n = in.read(buffer); n >= 0 && !ended; n = in.read(buffer)) {
                byte[] typed = screen.raw() ? escape.pass(buffer, n) : Arrays.copyOf(buffer, n);
                ExecSocket to = awaitSocket();
                if (to == null || !forward(to, typed, escape.closed())) {
                    return;
                }
            }
            control(Map.of("type", "eof"));
        } catch (IOException e) {
            ExecSocket to = awaitSocket();
            if (to != null) {
                to.end().completeExceptionally(e);
            }
        }
    }

    /** @return whether to keep reading input */
    private boolean forward(ExecSocket to, byte[] typed, boolean last) {
        // A user can retype input that was not echoed, but piped input cannot continue after a lost connection.
        boolean sent = typed.length == 0 || to.send(ExecSocket.STDIN, typed);
        if (last) {
            to.control(Map.of("type", "close"));
        }
        return !last && (sent || !grace.isZero());
    }

    private void accept(byte[] frame) throws IOException {
        switch (frame[0]) {
            case ExecSocket.STDOUT -> write(screen.output(), frame);
            case ExecSocket.STDERR -> write(session.err(), frame);
            case ExecSocket.CONTROL -> {
                Doc message = JsonReader.read(Arrays.copyOfRange(frame, 1, frame.length));
                if ("warning".equals(message.str("type"))) {
                    session.err().println("warning: " + message.str("code"));
                } else if ("welcome".equals(message.str("type")) && message.number("missed_bytes") > 0) {
                    session.err().print("\r\n[" + message.number("missed_bytes") + " bytes of output were lost]\r\n");
                }
            }
            default -> throw new IOException("unexpected frame type " + frame[0]);
        }
    }

    private void write(OutputStream out, byte[] frame) throws IOException {
        out.write(frame, 1, frame.length - 1);
        out.flush();
        received.addAndGet(frame.length - 1);
    }

    private static int exitCode(Doc exit) {
        String reason = exit.str("reason");
        boolean own = reason.equals("exited") || reason.equals("killed");
        if (own && !exit.get("exit_code").isNull()) {
            return (int) exit.number("exit_code");
        }
        Optional<AccessLoss> loss = AccessLoss.of(exit.str("cause"));
        if (loss.isPresent()) {
            throw new CliException(loss.get().error("the session"));
        }
        throw new CliException(CliError.of(
                "transient",
                6,
                "unavailable",
                "the command was terminated: "
                        + switch (exit.get("cause").text().orElse(reason)) {
                            case "operator_revoked" -> "the session was revoked";
                            case "stale_server" -> "the server lost contact with the cluster";
                            case "instance_stopped", "not_running" -> "the instance is not running";
                            case "busy" -> "the instance has too many sessions";
                            case "timeout" -> "the session timed out";
                            case "idle" -> "the session was idle for too long";
                            case "node_lost" -> "the node cannot be reached";
                            default -> reason.replace('_', ' ');
                        },
                "run the command again"));
    }
}
