package dev.vt.cli.exec;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonReader;
import dev.vt.cli.json.JsonWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket of an exec or port-forward session. Frames arrive one at a time on the socket's thread, and this
 * object's monitor serializes sends. Pings are answered automatically.
 */
final class ExecSocket implements AutoCloseable {
    static final byte STDIN = 0x01;
    static final byte STDOUT = 0x02;
    static final byte STDERR = 0x03;
    static final byte CONTROL = 0x10;
    static final byte EXIT = 0x11;

    /** IANA, WebSocket Close Code Number Registry: Try Again Later. */
    private static final int TRY_AGAIN = 1013;

    /**
     * Receives all frames except pings and the exit frame. It must not block waiting for another frame of this socket.
     */
    @FunctionalInterface
    interface Receiver {
        void frame(byte[] frame) throws IOException;
    }

    private final HttpClient client;
    private final Receiver receiver;
    private final CompletableFuture<Doc> end = new CompletableFuture<>();
    private @Nullable WebSocket socket;

    private ExecSocket(HttpClient client, Receiver receiver) {
        this.client = client;
        this.receiver = receiver;
    }

    /**
     * Connects and sends the hello message.
     *
     * @param grant the API response with the session's URL and token
     * @param greeting additional fields of the hello message
     */
    static ExecSocket connect(Session session, Doc grant, Map<String, Object> greeting, Receiver receiver)
            throws InterruptedException {
        HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5));
        SSLContext tls = session.api().tls();
        if (tls != null) {
            builder.sslContext(tls);
        }
        ExecSocket created = new ExecSocket(builder.build(), receiver);
        String url = grant.at("resource.connect_url").text().orElse("");
        URI uri = URI.create(url.startsWith("/") ? session.api().server() + url : url);
        String scheme = "https".equals(uri.getScheme()) || "wss".equals(uri.getScheme()) ? "wss" : "ws";
        URI target = URI.create(scheme + uri.toString().substring(uri.toString().indexOf(':')));
        try {
            WebSocket open = created.client
                    .newWebSocketBuilder()
                    .subprotocols("vt.exec.v1")
                    .connectTimeout(Duration.ofSeconds(10))
                    .buildAsync(target, created.new Listener())
                    .get();
            synchronized (created) {
                created.socket = open;
            }
        } catch (ExecutionException e) {
            created.close();
            throw lost(e.getCause() == null ? e : e.getCause());
        }
        Map<String, Object> hello = new HashMap<>(greeting);
        hello.put("type", "hello");
        hello.put("v", 1);
        hello.put("token", grant.str("secret"));
        created.control(hello);
        return created;
    }

    /** Completes with the exit message, or exceptionally if the connection fails. */
    CompletableFuture<Doc> end() {
        return end;
    }

    void control(Map<String, Object> message) {
        send(CONTROL, JsonWriter.line(message).getBytes(StandardCharsets.UTF_8));
    }

    boolean send(byte type, byte[] payload) {
        return send(
                ByteBuffer.allocate(payload.length + 1).put(type).put(payload).array());
    }

    /** Sends a frame, blocking under backpressure. Returns false if the connection is closed. */
    synchronized boolean send(byte[] frame) {
        WebSocket open = socket;
        if (open == null || open.isOutputClosed()) {
            return false;
        }
        try {
            open.sendBinary(ByteBuffer.wrap(frame), true).join();
            return true;
        } catch (CompletionException cut) {
            // The error is reported through end().
            return false;
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    static CliException lost(Throwable cause) {
        if (cause instanceof CliException known) {
            return known;
        }
        String text = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return new CliException(CliError.network("the session's connection failed: " + text));
    }

    /** Called by the client's thread, one frame at a time. */
    private final class Listener implements WebSocket.Listener {
        private final ByteArrayOutputStream partial = new ByteArrayOutputStream();

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
            byte[] bytes = new byte[data.remaining()];
            data.get(bytes);
            partial.writeBytes(bytes);
            if (last) {
                byte[] frame = partial.toByteArray();
                partial.reset();
                try {
                    accept(frame);
                } catch (IOException | IllegalArgumentException e) {
                    end.completeExceptionally(e);
                }
            }
            from.request(1);
            return null;
        }

        private void accept(byte[] frame) throws IOException {
            if (frame.length == 0) {
                return;
            }
            if (frame[0] == EXIT) {
                end.complete(JsonReader.read(Arrays.copyOfRange(frame, 1, frame.length)));
            } else if (frame[0] == CONTROL
                    && "ping"
                            .equals(JsonReader.read(Arrays.copyOfRange(frame, 1, frame.length))
                                    .str("type"))) {
                Thread.ofVirtual().start(() -> control(Map.of("type", "pong")));
            } else {
                receiver.frame(frame);
            }
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            end.completeExceptionally(
                    code == TRY_AGAIN
                            ? new CliException(CliError.of(
                                    "transient",
                                    6,
                                    reason,
                                    "the server is temporarily unable to handle the session",
                                    "run the command again"))
                            : new IOException("closed with " + code + (reason.isEmpty() ? "" : " " + reason)));
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            end.completeExceptionally(error);
        }
    }
}
