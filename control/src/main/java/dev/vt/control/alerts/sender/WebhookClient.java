package dev.vt.control.alerts.sender;

import dev.vt.control.alerts.channel.Channel;
import dev.vt.control.alerts.channel.ChannelSecret;
import dev.vt.control.alerts.channel.DestinationException;
import dev.vt.control.alerts.channel.DestinationGuard;
import dev.vt.control.iam.auth.Hmac;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;

/** Sends the requests of webhooks and heartbeats. Webhooks are signed as Standard Webhooks 1.0 specifies. Thread-safe. */
final class WebhookClient {
    private final DestinationGuard guard;

    WebhookClient(DestinationGuard guard) {
        this.guard = guard;
    }

    void post(Channel channel, ChannelSecret secret, String id, String body, Instant now)
            throws DestinationException, IOException, InterruptedException {
        String timestamp = Long.toString(now.getEpochSecond());
        byte[] signature = Hmac.sha256(secret.signingKey(), id + "." + timestamp + "." + body);
        send(
                channel,
                secret,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/json")
                        .header("webhook-id", id)
                        .header("webhook-timestamp", timestamp)
                        .header("webhook-signature", "v1," + Base64.getEncoder().encodeToString(signature))
                        .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    void get(Channel channel, ChannelSecret secret) throws DestinationException, IOException, InterruptedException {
        send(channel, secret, HttpRequest.newBuilder().GET());
    }

    private void send(Channel channel, ChannelSecret secret, HttpRequest.Builder request)
            throws DestinationException, IOException, InterruptedException {
        URI url = URI.create(Objects.requireNonNull(secret.url()));
        guard.check(channel.owner(), url);
        // Messages are rare, and a client of its own leaves no thread or connection behind.
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .build();
        try {
            HttpResponse<InputStream> response = client.send(
                    request.uri(url).header("User-Agent", "vt").build(), HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            int status = response.statusCode();
            if (status / 100 != 2) {
                throw new DestinationException(channel.host() + " answered with HTTP status " + status
                        + (status / 100 == 3 ? "; redirects are not followed, so use the final URL" : ""));
            }
        } finally {
            client.shutdownNow();
        }
    }
}
