package dev.vt.control.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server on the loopback interface that records requests. Thread-safe. */
final class Receiver implements AutoCloseable {
    record Request(String method, String path, Headers headers, String body) {
        JsonNode json() {
            return Json.parse(body);
        }

        String header(String name) {
            return Objects.requireNonNull(headers.getFirst(name));
        }
    }

    private final HttpServer http;
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> statuses = new ConcurrentHashMap<>();

    Receiver() {
        try {
            http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        http.createContext("/", this::handle);
        http.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            int status = statuses.getOrDefault(path, 204);
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add(new Request(exchange.getRequestMethod(), path, exchange.getRequestHeaders(), body));
            exchange.getResponseHeaders().add("Location", url("/redirected"));
            exchange.sendResponseHeaders(status, -1);
        }
    }

    String authority() {
        return "127.0.0.1:" + http.getAddress().getPort();
    }

    String url(String path) {
        return "http://" + authority() + path;
    }

    void answer(String path, int status) {
        statuses.put(path, status);
    }

    List<Request> at(String path) {
        return requests.stream().filter(request -> request.path().equals(path)).toList();
    }

    /** Returns the body of a request that creates a channel for a path of this server. */
    ObjectNode channel(String type, String name) {
        return Json.object().put("name", name).put("type", type).put("url", url("/" + name));
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
