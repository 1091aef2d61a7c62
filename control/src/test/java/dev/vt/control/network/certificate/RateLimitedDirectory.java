package dev.vt.control.network.certificate;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** An ACME directory on loopback that refuses every order as Let's Encrypt does at a limit. Pebble has no limits. */
final class RateLimitedDirectory implements AutoCloseable {
    static final Duration RETRY_AFTER = Duration.ofHours(30);

    private final TestCertificate ca = TestCertificate.ca("directory", null);
    private final HttpsServer server;
    private final String origin;
    private final AtomicInteger orders = new AtomicInteger();

    RateLimitedDirectory() throws IOException, GeneralSecurityException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(ca.issue("localhost").serverContext()));
        origin = "https://localhost:" + server.getAddress().getPort();
        server.createContext("/", this::respond);
        server.start();
    }

    String url() {
        return origin + "/dir";
    }

    String trustedCa() {
        return ca.pem();
    }

    int orders() {
        return orders.get();
    }

    private void respond(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().set("Replay-Nonce", "bm9uY2U");
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        switch (exchange.getRequestURI().getPath()) {
            case "/dir" -> send(exchange, 200, """
                    {"newNonce":"@/nonce","newAccount":"@/account","newOrder":"@/order"}""".replace("@", origin));
            case "/nonce" -> send(exchange, 200, "");
            case "/account" -> {
                exchange.getResponseHeaders().set("Location", origin + "/account");
                send(exchange, 200, """
                        {"status":"valid","contact":["mailto:ops@example.com"]}""");
            }
            default -> {
                orders.incrementAndGet();
                exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
                exchange.getResponseHeaders().set("Retry-After", String.valueOf(RETRY_AFTER.toSeconds()));
                send(exchange, 429, """
                        {"type":"urn:ietf:params:acme:error:rateLimited","detail":"too many certificates"}""");
            }
        }
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.US_ASCII));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
