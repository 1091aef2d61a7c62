package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The browser's side of a CLI session. */
final class BrowserTerminal implements WebSocket.Listener, AutoCloseable {
    private static final String PROMPT = "acme $ ";

    private final ByteArrayOutputStream frame = new ByteArrayOutputStream();
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final CompletableFuture<JsonNode> exit = new CompletableFuture<>();
    private final WebSocket socket;

    BrowserTerminal(HttpClient http, URI server, String code) {
        socket = http.newWebSocketBuilder()
                .subprotocols("vt.exec.v1")
                .buildAsync(URI.create("wss://" + server.getAuthority() + "/v1/cli-sessions/connect"), this)
                .join();
        Map<String, Object> hello =
                Map.of("type", "hello", "v", 1, "token", code, "cols", 500, "env", Map.of("VT_ORG", "acme"));
        send("\u0010" + Json.toTree(hello));
    }

    /** Types a line and returns what it prints, up to the next prompt. */
    String run(String line) throws Exception {
        type(line + "\r");
        return awaitPrompt().split("\r\n", 2)[1];
    }

    void type(String keys) {
        screen.reset();
        send("\u0001" + keys);
    }

    String awaitPrompt() throws Exception {
        return awaitText("\n\r" + PROMPT + "\r");
    }

    /** Returns the output since the last keystroke, without escape sequences, once it contains the text. */
    String awaitText(String text) throws Exception {
        ServerPair.await(text, () -> {
            assertThat(exit).as(output()).isNotDone();
            return output().contains(text);
        });
        return output();
    }

    JsonNode awaitExit() throws Exception {
        return exit.get(3, TimeUnit.MINUTES);
    }

    private String output() {
        return screen.toString(StandardCharsets.UTF_8).replaceAll("\u001b\\[[0-9;]*[A-Za-z]", "");
    }

    private synchronized void send(String typeAndPayload) {
        socket.sendBinary(StandardCharsets.UTF_8.encode(typeAndPayload), true).join();
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        while (data.hasRemaining()) {
            frame.write(data.get());
        }
        if (last) {
            byte[] bytes = frame.toByteArray();
            frame.reset();
            String payload = new String(bytes, 1, bytes.length - 1, StandardCharsets.UTF_8);
            switch (bytes[0]) {
                case 0x02 -> screen.write(bytes, 1, bytes.length - 1);
                case 0x11 -> exit.complete(Json.parse(payload));
                default -> {
                    if (payload.contains("ping")) {
                        Thread.startVirtualThread(() -> send("\u0010{\"type\":\"pong\"}"));
                    }
                }
            }
        }
        from.request(1);
        return null;
    }

    /** Drops the connection without a close frame. */
    @Override
    public void close() {
        socket.abort();
    }
}
