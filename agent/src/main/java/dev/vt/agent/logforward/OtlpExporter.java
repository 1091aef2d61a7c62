package dev.vt.agent.logforward;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.LogDestination;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends records by OTLP/HTTP with JSON encoding. A batch is delivered once the collector acknowledges it. A batch
 * rejected as malformed is bisected to find the offending record, which is replaced by a gap. All other failures are
 * retried, so a wrong token delays lines but loses none.
 */
final class OtlpExporter implements LogExporter {
    private static final Logger log = LoggerFactory.getLogger(OtlpExporter.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int OK = 200;
    private static final int MULTIPLE_CHOICES = 300;
    private static final int BAD_REQUEST = 400;
    private static final int TOO_LARGE = 413;
    private static final int UNPROCESSABLE = 422;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;
    private static final Pattern SECONDS = Pattern.compile("\\d{1,9}");

    private final HttpClient client;
    private final HttpRequest.Builder request;
    private final Losses losses;

    /** @param answer the timeout for one batch */
    OtlpExporter(LogDestination to, CollectorCredentials access, Duration answer, Losses losses) throws IOException {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        if (to.tls()) {
            builder.sslContext(access.tls());
        }
        this.client = builder.build();
        this.losses = losses;
        try {
            this.request = HttpRequest.newBuilder(
                            new URI(to.tls() ? "https" : "http", null, to.host(), to.port(), to.path(), null, null))
                    .timeout(answer)
                    .header("Content-Type", "application/json");
        } catch (URISyntaxException e) {
            throw new IllegalStateException("invalid URI from a validated log destination", e);
        }
        try {
            access.headers().forEach(request::header);
        } catch (IllegalArgumentException e) {
            // Omit the cause, which quotes the header.
            throw new IOException("a header for the log collector " + to.name() + " cannot be sent");
        }
    }

    @Override
    public void send(List<ObjectNode> records) throws IOException, InterruptedException {
        if (!post(records)) {
            if (records.size() > 1) {
                int half = records.size() / 2;
                send(records.subList(0, half));
                send(records.subList(half, records.size()));
                return;
            }
            ObjectNode refused = records.getFirst();
            losses.lost(1);
            log.warn(
                    "the collector rejected a log record instance={} seq={}",
                    refused.path("instance_id").asText(),
                    refused.path("seq").asLong());
            if (refused.has("seq")) {
                // If the gap is rejected too, there is nothing else to send.
                boolean _ = post(List.of(gap(refused)));
            }
        }
    }

    /** Posts a batch. Returns false if the collector rejects it permanently. */
    private boolean post(List<ObjectNode> records) throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = client.send(
                request.copy()
                        .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(OtlpRecords.of(records))))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
        int status = answer.statusCode();
        if (status == BAD_REQUEST || status == TOO_LARGE || status == UNPROCESSABLE) {
            return false;
        }
        if (status == TOO_MANY_REQUESTS || status == UNAVAILABLE) {
            throw new BusyException("the collector responded with status " + status, retryAfter(answer));
        }
        if (status < OK || status >= MULTIPLE_CHOICES) {
            throw new IOException("the collector responded with status " + status);
        }
        long rejected = rejected(answer.body());
        if (rejected > 0) {
            losses.lost(rejected);
            log.warn("the collector rejected part of a batch records={}", rejected);
        }
        return true;
    }

    /** Parses {@code Retry-After} in seconds (RFC 9110 section 10.2.3). A date is ignored. */
    private static Duration retryAfter(HttpResponse<?> answer) {
        return answer.headers()
                .firstValue("retry-after")
                .filter(value -> SECONDS.matcher(value).matches())
                .map(value -> Duration.ofSeconds(Long.parseLong(value)))
                .orElse(Duration.ZERO);
    }

    /** Returns the number of records rejected in a partial success. The response does not identify them. */
    private static long rejected(byte[] body) {
        try {
            JsonNode answer = body.length == 0 ? Json.object() : Json.parse(body);
            return answer.path("partialSuccess").path("rejectedLogRecords").asLong();
        } catch (IllegalArgumentException notJson) {
            return 0;
        }
    }

    private static ObjectNode gap(ObjectNode refused) {
        ObjectNode gap = refused.deepCopy();
        gap.remove(List.of("seq", "stream", "line", "truncated", "encoding"));
        long seq = refused.path("seq").asLong();
        return gap.put("type", "gap")
                .put("count", 1)
                .put("from_seq", seq)
                .put("to_seq", seq)
                .put("reason", "refused");
    }

    @Override
    public Duration deliveryDelay() {
        return Duration.ZERO;
    }

    @Override
    public void check() {}

    @Override
    public void close() {
        client.shutdownNow();
    }
}
