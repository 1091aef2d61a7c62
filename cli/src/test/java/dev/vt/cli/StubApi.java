package dev.vt.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A stub API server that returns configured responses and records requests. Requests and responses are validated
 * against the OpenAPI fragments. Any other request gets a 404 problem. It starts with an org and an app.
 */
final class StubApi implements AutoCloseable {
    private record Answer(int status, String body) {}

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Deque<Answer>> answers = new LinkedHashMap<>();
    private final List<String> calls = new ArrayList<>();
    private final List<AssertionError> violations = new ArrayList<>();

    StubApi() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
        String o = "/v1/orgs/" + Fixtures.ORG;
        on("GET /v1/orgs", Fixtures.page(Fixtures.org()));
        on("GET " + o, Fixtures.org());
        on("GET " + o + "/projects", Fixtures.page(Fixtures.project()));
        on("GET " + o + "/projects/" + Fixtures.PROJECT, Fixtures.project());
        on("GET " + o + "/apps", Fixtures.page(Fixtures.app()));
        on("GET " + o + "/apps/" + Fixtures.APP, Fixtures.app());
        on("GET " + o + "/apps/" + Fixtures.APP + "/envs", Fixtures.page(Fixtures.env()));
        on("GET " + o + "/envs/" + Fixtures.ENV, Fixtures.env());
        on("GET " + o + "/events", Fixtures.events());
    }

    StubApi on(String call, String body) {
        return on(call, 200, body);
    }

    /** Sets the response to a request, replacing any earlier ones. */
    StubApi on(String call, int status, String body) {
        answers.put(call, new ArrayDeque<>());
        return then(call, status, body);
    }

    /** Queues a response after the earlier ones. The last response repeats. */
    StubApi then(String call, int status, String body) {
        if (!call.endsWith("/stream") && !call.endsWith("/export")) {
            Contract.get().checkAnswer(call, status, body);
        }
        synchronized (calls) {
            answers.computeIfAbsent(call, added -> new ArrayDeque<>()).addLast(new Answer(status, body));
        }
        return this;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String call =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        String query = exchange.getRequestURI().getQuery();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        Answer answer;
        synchronized (calls) {
            calls.add(call + (query == null ? "" : "?" + query) + (body.isEmpty() ? "" : " " + body));
            if (!body.isEmpty()) {
                try {
                    Contract.get().checkRequest(call, body);
                } catch (AssertionError e) {
                    violations.add(e);
                }
            }
            Deque<Answer> known = answers.get(call);
            answer = known == null
                    ? new Answer(404, Fixtures.problem(404, "not_found", "there is no such thing", ""))
                    : known.size() > 1 ? known.removeFirst() : known.getFirst();
        }
        byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Vt-Event-Id", "48213");
        exchange.getResponseHeaders().set("Date", "Wed, 02 Jan 2030 03:04:05 GMT");
        exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(bytes);
        }
    }

    /** Hands the requests below a path to a handler, without recording them. */
    void serve(String path, HttpHandler handler) {
        server.createContext(path, handler);
    }

    List<String> calls() {
        synchronized (calls) {
            return List.copyOf(calls);
        }
    }

    /** Returns the errors of requests that violate the OpenAPI contract. */
    List<AssertionError> violations() {
        synchronized (calls) {
            return List.copyOf(violations);
        }
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
