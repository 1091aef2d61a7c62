package dev.vt.control.server.browsercli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.compute.exec.ExecFrame;
import dev.vt.control.compute.exec.ExecHandshake;
import dev.vt.kernel.Json;
import dev.vt.kernel.prompt.PromptProtocol;
import io.helidon.common.buffers.BufferData;
import io.helidon.http.Headers;
import io.helidon.http.HttpPrologue;
import io.helidon.websocket.WsListener;
import io.helidon.websocket.WsSession;
import io.helidon.websocket.WsUpgradeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The WebSocket of one session, which speaks the protocol of exec sessions. The connection's thread handles incoming
 * frames, and a watcher thread sends pings and detects the end of the connection.
 */
final class CliSocket implements WsListener, CliSession.Browser {
    private static final Logger log = LoggerFactory.getLogger(CliSocket.class);
    private static final int MAX_FRAME = 64 * 1024 + 1;
    private static final int MAX_HELLO = 4 * 1024;
    private static final int MAX_SIZE = 1000;
    private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PING_PERIOD = Duration.ofSeconds(15);
    private static final Duration SILENCE_TIMEOUT = PING_PERIOD.multipliedBy(4);
    private static final Pattern TARGET_NAME = Pattern.compile("[\\w.-]{1,128}");
    private static final int CLOSE_NORMAL = 1000;
    private static final int CLOSE_PROTOCOL = 4400;

    private final CliSessions sessions;
    private final ByteArrayOutputStream partial = new ByteArrayOutputStream();
    private volatile @Nullable WsSession socket;
    private volatile @Nullable CliSession session;
    private volatile boolean greeted;
    private volatile boolean closed;
    private volatile long lastReceived = System.nanoTime();

    CliSocket(CliSessions sessions) {
        this.sessions = sessions;
    }

    @Override
    public Optional<Headers> onHttpUpgrade(HttpPrologue prologue, Headers headers) throws WsUpgradeException {
        return Optional.of(ExecHandshake.accept(headers));
    }

    @Override
    public void onOpen(WsSession opened) {
        socket = opened;
        Thread connection = Thread.currentThread();
        Thread.ofVirtual().name("browser-cli-watch").start(() -> watch(connection));
    }

    /** When a client disappears, Helidon ends the connection's thread without a callback. */
    private void watch(Thread connection) {
        try {
            if (!connection.join(HELLO_TIMEOUT) && !greeted) {
                close(CLOSE_PROTOCOL, "no hello");
            }
            while (!connection.join(PING_PERIOD)) {
                if (System.nanoTime() - lastReceived > SILENCE_TIMEOUT.toNanos()) {
                    // Closes the socket that the thread is reading.
                    connection.interrupt();
                    break;
                }
                send(ExecFrame.control(Json.object().put("type", "ping")));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            disconnected();
        }
    }

    @Override
    public void onMessage(WsSession from, String text, boolean last) {
        close(CLOSE_PROTOCOL, "text frame");
    }

    @Override
    public void onMessage(WsSession from, BufferData buffer, boolean last) {
        if (closed) {
            return;
        }
        lastReceived = System.nanoTime();
        partial.writeBytes(buffer.readBytes());
        if (partial.size() > (greeted ? MAX_FRAME : MAX_HELLO)) {
            close(CLOSE_PROTOCOL, "frame too large");
        } else if (last) {
            byte[] frame = partial.toByteArray();
            partial.reset();
            accept(frame);
        }
    }

    private void accept(byte[] frame) {
        CliSession to = session;
        JsonNode control = ExecFrame.control(frame).orElseGet(Json::object);
        String type = control.path("type").asText();
        if (to == null) {
            if (type.equals("hello") && control.path("v").asInt() == 1) {
                hello(control);
            } else {
                close(CLOSE_PROTOCOL, "hello comes first");
            }
        } else if (frame.length > 0 && frame[0] == ExecFrame.STDIN) {
            to.send(new PromptProtocol.Keys(Arrays.copyOfRange(frame, 1, frame.length)));
        } else {
            switch (type) {
                case "resize" -> to.send(size(control));
                case "close" -> to.end(CliEnd.DISCONNECTED);
                case "pong" -> {}
                default -> close(CLOSE_PROTOCOL, "unknown frame");
            }
        }
    }

    private void hello(JsonNode hello) {
        greeted = true;
        try {
            CliToken token = sessions.api().redeem(hello.path("token").asText());
            CliSession started = new CliSession(sessions, token, this, size(hello), target(hello));
            session = started;
            started.start();
        } catch (IOException e) {
            exit(CliEnd.of("refused", "The session was refused: " + e.getMessage() + "."));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static PromptProtocol.Resize size(JsonNode message) {
        return new PromptProtocol.Resize(
                Math.clamp(message.path("cols").asInt(80), 1, MAX_SIZE),
                Math.clamp(message.path("rows").asInt(24), 1, MAX_SIZE));
    }

    /** Returns the default target of commands. The browser cannot set any other variable. */
    private static Map<String, String> target(JsonNode hello) {
        Map<String, String> variables = new HashMap<>();
        for (String name : PromptProtocol.TARGET_VARIABLES) {
            String value = hello.path("env").path(name).asText("");
            if (TARGET_NAME.matcher(value).matches()) {
                variables.put(name, value);
            }
        }
        return variables;
    }

    @Override
    public void onClose(WsSession from, int status, String reason) {
        disconnected();
    }

    @Override
    public void onError(WsSession from, Throwable error) {
        log.debug("browser CLI socket failed", error);
        disconnected();
    }

    @Override
    public void ready() {
        send(ExecFrame.control(Json.object().put("type", "welcome").put("v", 1)));
    }

    @Override
    public void output(byte[] bytes) {
        send(ExecFrame.of(ExecFrame.STDOUT, bytes));
    }

    @Override
    public void exit(CliEnd end) {
        send(ExecFrame.of(ExecFrame.EXIT, Json.bytes(end.json())));
        close(CLOSE_NORMAL, end.reason());
    }

    private void send(byte[] frame) {
        write(to -> to.send(BufferData.create(frame), true));
    }

    private synchronized void close(int code, String reason) {
        write(to -> to.close(code, reason));
        disconnected();
    }

    private synchronized void write(Consumer<WsSession> action) {
        try {
            if (!closed) {
                action.accept(Objects.requireNonNull(socket));
            }
        } catch (RuntimeException e) {
            log.debug("browser CLI socket failed", e);
            disconnected();
        }
    }

    private void disconnected() {
        closed = true;
        CliSession running = session;
        if (running != null) {
            running.end(CliEnd.DISCONNECTED);
        }
    }
}
