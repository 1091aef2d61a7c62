package dev.vt.control.compute.exec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.AccessWatch;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.ProblemException;
import dev.vt.kernel.tunnel.Tunnel;
import io.helidon.common.buffers.BufferData;
import io.helidon.http.Headers;
import io.helidon.http.HttpPrologue;
import io.helidon.websocket.WsListener;
import io.helidon.websocket.WsSession;
import io.helidon.websocket.WsUpgradeException;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one client's WebSocket. Incoming frames are handled on the connection's virtual thread, which may block to
 * apply back-pressure to the client. One pump thread writes the node's frames to the client. Both threads write under
 * {@link #lock}.
 */
final class ExecSocket implements WsListener {
    private static final Logger log = LoggerFactory.getLogger(ExecSocket.class);
    private static final int MAX_FRAME = 64 * 1024 + 1;
    private static final int MAX_BEFORE_HELLO = 4 * 1024;
    private static final Duration HELLO_LIMIT = Duration.ofSeconds(5);
    private static final Duration ATTACH_LIMIT = Duration.ofSeconds(10);
    private static final Duration PING_PERIOD = Duration.ofSeconds(15);
    private static final String REVOKED = "operator_revoked";
    private static final int CLOSE_NORMAL = 1000;
    private static final int CLOSE_TOO_BIG = 1009;
    /** IANA, WebSocket Close Code Number Registry: Try Again Later. */
    private static final int CLOSE_TRY_AGAIN = 1013;

    private static final int CLOSE_PROTOCOL = 4400;
    private static final int CLOSE_TOKEN = 4401;
    private static final int CLOSE_VERSION = 4406;

    private final ExecSessionWriter sessions;
    private final ExecRelays relays;
    private final ExecPermissions permissions;
    private final Object lock = new Object();
    private final ByteArrayOutputStream partial = new ByteArrayOutputStream();
    private String execId = "";
    private volatile @Nullable ExecRelay relay;
    private volatile @Nullable ExecRequest request;
    private volatile @Nullable ErrorCode loss;
    private volatile boolean closed;
    private volatile boolean greeted;
    private volatile long lastReceived = System.nanoTime();

    ExecSocket(ExecSessionWriter sessions, ExecRelays relays, ExecPermissions permissions) {
        this.sessions = sessions;
        this.relays = relays;
        this.permissions = permissions;
    }

    @Override
    public Optional<Headers> onHttpUpgrade(HttpPrologue prologue, Headers headers) throws WsUpgradeException {
        String[] parts = prologue.uriPath().path().split("/", -1);
        execId = parts.length >= 4 ? parts[3] : "";
        return Optional.of(ExecHandshake.accept(headers));
    }

    /**
     * When a client disappears, Helidon ends the connection's thread without a callback, so a watcher thread joins it.
     */
    @Override
    public void onOpen(WsSession session) {
        Thread connection = Thread.currentThread();
        Thread.ofVirtual().name("exec-watch").start(() -> {
            try {
                if (!connection.join(HELLO_LIMIT) && !greeted) {
                    close(session, CLOSE_PROTOCOL, "no hello");
                }
                connection.join();
                gone();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                log.debug("exec socket failed exec={}", execId, e);
                gone();
            }
        });
    }

    @Override
    public void onMessage(WsSession session, String text, boolean last) {
        close(session, CLOSE_PROTOCOL, "text frame");
    }

    @Override
    public void onMessage(WsSession session, BufferData buffer, boolean last) {
        byte[] bytes = new byte[buffer.available()];
        buffer.read(bytes);
        lastReceived = System.nanoTime();
        partial.writeBytes(bytes);
        int limit = greeted ? MAX_FRAME : MAX_BEFORE_HELLO;
        if (partial.size() > limit) {
            close(session, greeted ? CLOSE_TOO_BIG : CLOSE_PROTOCOL, "frame too large");
            return;
        }
        if (last) {
            byte[] frame = partial.toByteArray();
            partial.reset();
            try {
                accept(session, frame);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void accept(WsSession session, byte[] frame) throws InterruptedException {
        if (closed || frame.length == 0) {
            return;
        }
        if (!greeted) {
            hello(session, frame);
            return;
        }
        ExecRelay to = relay;
        switch (frame[0]) {
            case ExecFrame.STDIN -> forward(to, frame);
            case ExecFrame.CONTROL -> {
                JsonNode message = ExecFrame.control(frame).orElse(null);
                if (message == null) {
                    close(session, CLOSE_PROTOCOL, "malformed control frame");
                    return;
                }
                switch (message.path("type").asText()) {
                    case "resize", "signal", "eof", "close" -> forward(to, frame);
                    case "ping" -> send(session, ExecFrame.control(Json.object().put("type", "pong")));
                    case "pong" -> {}
                    default -> close(session, CLOSE_PROTOCOL, "unknown control frame");
                }
            }
            default -> {
                ExecRequest granted = request;
                if (granted != null && !granted.ports().isEmpty() && Tunnel.carries(frame[0])) {
                    forward(to, frame);
                } else {
                    close(session, CLOSE_PROTOCOL, "unknown frame");
                }
            }
        }
    }

    private void forward(@Nullable ExecRelay to, byte[] frame) throws InterruptedException {
        if (to != null && !to.toNode(frame)) {
            log.debug("frame for an ended session exec={}", execId);
        }
    }

    private void hello(WsSession session, byte[] frame) {
        Optional<ObjectNode> hello = ExecFrame.control(frame)
                .filter(message -> message.path("type").asText().equals("hello"));
        if (hello.isEmpty()) {
            close(session, CLOSE_PROTOCOL, "hello comes first");
            return;
        }
        if (hello.get().path("v").asInt() != 1) {
            close(session, CLOSE_VERSION, "unsupported_version");
            return;
        }
        String net = dev.vt.control.iam.audit.SourceNet.of(
                session.socketContext().remotePeer().host());
        greeted = true;
        ExecConnection connection =
                sessions.connect(execId, hello.get().path("token").asText(), net);
        switch (connection) {
            case ExecConnection.Granted(ExecRequest request) -> granted(session, hello.get(), request);
            case ExecConnection.Refused() -> close(session, CLOSE_TOKEN, "token_invalid");
            case ExecConnection.Unavailable(String code) -> close(session, CLOSE_TRY_AGAIN, code);
        }
    }

    private void granted(WsSession session, ObjectNode hello, ExecRequest granted) {
        request = granted;
        try {
            // Check before starting: access may have been lost since the grant, and a command can do harm immediately.
            permissions.require(granted.holder());
        } catch (ProblemException refused) {
            relays.revoke(execId, granted.nodeId());
            sessions.end(execId, ExecEnd.uncounted(REVOKED));
            reportLoss(session, granted, refused.problem().code());
            return;
        }
        int cols = Math.clamp(hello.path("cols").asInt(granted.cols()), 1, 1000);
        int rows = Math.clamp(hello.path("rows").asInt(granted.rows()), 1, 1000);
        long received = Math.max(0, hello.path("received_bytes").asLong(0));
        Optional<ExecRelay> opened = relays.open(execId, granted, cols, rows, received);
        if (opened.isEmpty()) {
            lost(session, null);
            return;
        }
        ExecRelay to = opened.get();
        relay = to;
        if (!granted.resumed()) {
            // For a resumed session the node sends the welcome, because only it knows what is left to replay.
            ObjectNode welcome = Json.object().put("type", "welcome").put("v", 1);
            send(session, ExecFrame.control(welcome.put("replay_bytes", 0).put("missed_bytes", 0)));
        }
        Thread.ofVirtual().name("exec-" + execId).start(() -> pump(session, granted, to));
        try {
            // The client's first input must not overtake the agent's stream.
            if (!to.awaitAttached(ATTACH_LIMIT) && loss == null) {
                lost(session, to);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Copies frames from the node to the client, until the exit frame or until either side disconnects. */
    private void pump(WsSession session, ExecRequest granted, ExecRelay from) {
        try (AccessWatch _ = permissions.watch(granted.holder(), cause -> accessLost(granted, from, cause))) {
            if (!from.awaitAttached(ATTACH_LIMIT) && loss == null) {
                return;
            }
            long nextPing = System.nanoTime() + PING_PERIOD.toNanos();
            while (!closed) {
                byte[] frame = from.next(Duration.ofMillis(200));
                ErrorCode cause = loss;
                if (cause != null) {
                    reportLoss(session, granted, cause);
                    return;
                }
                if (frame != null && frame.length == 0) {
                    lost(session, from);
                    return;
                }
                if (frame != null && frame[0] == ExecFrame.EXIT) {
                    exited(session, from, frame);
                    return;
                }
                if (frame != null) {
                    send(session, frame);
                }
                long now = System.nanoTime();
                if (now > nextPing) {
                    if (now - lastReceived > PING_PERIOD.toNanos() * 4) {
                        close(session, CLOSE_TRY_AGAIN, "client_disconnect");
                        clientGone();
                        return;
                    }
                    send(session, ExecFrame.control(Json.object().put("type", "ping")));
                    nextPing = now + PING_PERIOD.toNanos();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.debug("exec socket failed exec={}", execId, e);
            gone();
        }
    }

    /** Runs on the watch's thread, because the pump may be blocked by a client that does not read. */
    private void accessLost(ExecRequest granted, ExecRelay to, ErrorCode cause) {
        loss = cause;
        if (resumableElsewhere(granted, cause)) {
            relays.forget(execId, to);
            return;
        }
        relays.revoke(execId);
        relays.forget(execId, to);
        sessions.end(execId, ended(to, null, REVOKED));
    }

    /** A server that is merely cut off leaves the process running, so that the client can resume through another. */
    private static boolean resumableElsewhere(ExecRequest granted, ErrorCode cause) {
        return cause == ErrorCode.STALE_SERVER && granted.resumeGraceS() > 0;
    }

    private void reportLoss(WsSession session, ExecRequest granted, ErrorCode cause) {
        if (resumableElsewhere(granted, cause)) {
            close(session, CLOSE_TRY_AGAIN, cause.code());
            return;
        }
        ObjectNode exit = Json.object().put("reason", REVOKED).put("cause", cause.code());
        send(session, ExecFrame.of(ExecFrame.EXIT, Json.bytes(exit.putNull("exit_code"))));
        close(session, CLOSE_NORMAL, REVOKED);
    }

    private void exited(WsSession session, ExecRelay from, byte[] frame) {
        JsonNode exit = Json.parse(Arrays.copyOfRange(frame, 1, frame.length));
        Integer code = exit.hasNonNull("exit_code") ? exit.path("exit_code").asInt() : null;
        String reason = ExecEnd.recordedReason(exit.path("reason").asText("exited"));
        // The node's counts cover all connections of the session. A port forward has only this one, so the relay's
        // counts suffice.
        sessions.end(
                execId,
                exit.hasNonNull("bytes_in")
                        ? new ExecEnd(
                                code,
                                reason,
                                exit.path("bytes_in").asLong(),
                                exit.path("bytes_out").asLong())
                        : ended(from, code, reason));
        relays.forget(execId, from);
        send(session, frame);
        close(session, CLOSE_NORMAL, reason);
    }

    /** Includes the relay's byte counts, unless the session is resumable and may have had other connections. */
    private ExecEnd ended(@Nullable ExecRelay through, @Nullable Integer exitCode, String reason) {
        ExecRequest granted = request;
        return through == null || granted == null || granted.resumeGraceS() > 0
                ? new ExecEnd(exitCode, reason, null, null)
                : through.counted(exitCode, reason);
    }

    /** Handles a node that is not connected to this server. A resumable session may still be running there. */
    private void lost(WsSession session, @Nullable ExecRelay to) {
        ExecRequest granted = request;
        if (granted != null && granted.resumeGraceS() > 0) {
            if (to != null) {
                relays.forget(execId, to);
            }
            close(session, CLOSE_TRY_AGAIN, "node_unreachable");
        } else {
            finish(session, to, "node_lost");
        }
    }

    private void finish(WsSession session, @Nullable ExecRelay to, String reason) {
        try {
            sessions.end(execId, ended(to, null, reason));
        } finally {
            // Notify the client even if the end could not be stored. The reaper then ends the session.
            if (to != null) {
                relays.forget(execId, to);
            }
            ObjectNode exit = Json.object().put("reason", reason);
            send(session, ExecFrame.of(ExecFrame.EXIT, Json.bytes(exit.putNull("exit_code"))));
            close(session, CLOSE_NORMAL, reason);
        }
    }

    private void send(WsSession session, byte[] frame) {
        synchronized (lock) {
            if (!closed) {
                session.send(BufferData.create(frame), true);
            }
        }
    }

    private void close(WsSession session, int code, String reason) {
        synchronized (lock) {
            if (!closed) {
                closed = true;
                session.close(code, reason);
            }
        }
    }

    @Override
    public void onClose(WsSession session, int status, String reason) {
        gone();
    }

    @Override
    public void onError(WsSession session, Throwable error) {
        log.debug("exec socket failed exec={}", execId, error);
        gone();
    }

    private void gone() {
        boolean wasOpen;
        synchronized (lock) {
            wasOpen = !closed;
            closed = true;
        }
        if (wasOpen) {
            clientGone();
        }
    }

    /**
     * Ends the session unless it is resumable. A resumable session continues on the node, and the reaper ends it after
     * the grace period.
     */
    private void clientGone() {
        ExecRequest granted = request;
        ExecRelay to = relay;
        if (granted == null || to == null) {
            return;
        }
        if (granted.resumeGraceS() == 0) {
            sessions.end(execId, ended(to, null, "client_disconnect"));
            relays.revoke(execId);
        }
        relays.forget(execId, to);
    }
}
