package dev.vt.runtime.firecracker;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A client for Firecracker's API socket. It uses one connection per request, so none outlives a VMM or an agent.
 * Thread-safe.
 */
final class ApiClient {
    private final Path socket;

    ApiClient(Path socket) {
        this.socket = socket;
    }

    /**
     * @return the response document, or an empty object if there is no body
     * @throws ApiException if Firecracker rejects the request
     * @throws IOException if the connection fails or times out
     */
    JsonNode send(ApiRequest request, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        ApiResponse answer;
        try (SocketChannel connection = SocketChannel.open(StandardProtocolFamily.UNIX);
                Selector selector = Selector.open()) {
            connection.connect(UnixDomainSocketAddress.of(socket));
            connection.configureBlocking(false);
            SelectionKey key = connection.register(selector, SelectionKey.OP_WRITE);
            ByteBuffer bytes = encode(request);
            while (bytes.hasRemaining()) {
                await(selector, deadline, request);
                connection.write(bytes);
            }
            key.interestOps(SelectionKey.OP_READ);
            answer = receive(connection, selector, deadline, request);
        }
        if (!answer.isSuccess()) {
            throw new ApiException(request, answer.status(), answer.fault());
        }
        try {
            return answer.body().length == 0 ? Json.object() : Json.parse(answer.body());
        } catch (IllegalArgumentException e) {
            throw new IOException("the response to " + request + " is not JSON", e);
        }
    }

    private static ByteBuffer encode(ApiRequest request) {
        byte[] body = request.method().equals("GET") ? new byte[0] : Json.bytes(request.body());
        String head = request + " HTTP/1.1\r\nHost: localhost\r\nAccept: application/json\r\n"
                + (body.length == 0 ? "" : "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n")
                + "\r\n";
        byte[] start = head.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(start.length + body.length)
                .put(start)
                .put(body)
                .flip();
    }

    private static ApiResponse receive(SocketChannel connection, Selector selector, long deadline, ApiRequest request)
            throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(ApiResponse.MAX_HEAD + ApiResponse.MAX_BODY);
        while (true) {
            await(selector, deadline, request);
            if (connection.read(bytes) < 0) {
                throw new IOException("Firecracker closed the connection during " + request);
            }
            Optional<ApiResponse> answer = ApiResponse.parse(bytes.array(), bytes.position());
            if (answer.isPresent()) {
                return answer.get();
            }
            if (!bytes.hasRemaining()) {
                throw new IOException("the response to " + request + " is too long");
            }
        }
    }

    private static void await(Selector selector, long deadline, ApiRequest request) throws IOException {
        long left = (deadline - System.nanoTime()) / 1_000_000;
        if (left <= 0 || selector.select(left) == 0) {
            throw new IOException("Firecracker did not answer " + request + " in time");
        }
        selector.selectedKeys().clear();
    }
}
