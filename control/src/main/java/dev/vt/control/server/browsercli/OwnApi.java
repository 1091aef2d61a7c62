package dev.vt.control.server.browsercli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls this server's own HTTP API, so that a follower's writes are forwarded to the leader. Thread-safe. */
final class OwnApi {
    private static final Logger log = LoggerFactory.getLogger(OwnApi.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final int REVOKE_ATTEMPTS = 5;

    private final InetSocketAddress address;
    private final @Nullable SSLContext tls;

    /** @param tls trusts the cluster CA; null for plain HTTP */
    OwnApi(InetSocketAddress address, @Nullable SSLContext tls) {
        this.address = address;
        this.tls = tls;
    }

    InetSocketAddress address() {
        return address;
    }

    boolean usesTls() {
        return tls != null;
    }

    /** @throws IOException if the code is refused; the message is for the user */
    CliToken redeem(String code) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = send(request(CliGrants.REDEEM_PATH)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(
                        Json.bytes(Json.object().put("code", code)))));
        JsonNode body = Json.parse(response.body());
        if (response.statusCode() != 200) {
            throw new IOException(body.path("detail").asText());
        }
        return RecordJson.read(body, CliToken.class);
    }

    /** Revokes the token with itself. If that fails, for example without a quorum, the token is left to expire. */
    void revoke(CliToken token) throws InterruptedException {
        HttpRequest.Builder request = request("/v1/auth/tokens/" + token.id())
                .header("Authorization", "Bearer " + token.secret())
                .header("Idempotency-Key", "revoke-" + token.id())
                .DELETE();
        String failure = "";
        for (int attempt = 0; attempt < REVOKE_ATTEMPTS; attempt++) {
            Thread.sleep(RETRY_DELAY.multipliedBy(attempt));
            try {
                int status = send(request).statusCode();
                // 401 means that the token is already revoked or has expired.
                if (status == 200 || status == 401) {
                    return;
                }
                failure = "status " + status;
            } catch (IOException e) {
                failure = e.toString();
            }
        }
        log.warn(
                "cannot revoke the token of a browser CLI session token={} expires_at={} cause={}",
                token.id(),
                token.expiresAt(),
                failure);
    }

    private HttpRequest.Builder request(String path) {
        try {
            String host = address.getAddress().getHostAddress();
            URI uri = new URI(usesTls() ? "https" : "http", null, host, address.getPort(), path, null, null);
            return HttpRequest.newBuilder(uri).timeout(TIMEOUT).header("User-Agent", "vt-browser-cli");
        } catch (URISyntaxException e) {
            throw new IllegalStateException("invalid API address " + address, e);
        }
    }

    /** A session makes two calls, up to an hour apart, so no client or connection is kept. */
    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY);
        if (tls != null) {
            builder.sslContext(tls);
        }
        try (HttpClient client = builder.build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        }
    }
}
