package dev.vt.backup.s3;

import dev.vt.api.node.BackupStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends signed requests to one bucket, and repeats those that fail temporarily or for the wrong region. Every request
 * must be safe to repeat. Thread-safe; calls block.
 */
public final class S3Client implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(S3Client.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** An upload may be this slow before it times out. */
    private static final long MIN_BYTES_PER_SECOND = 128 << 10;

    private static final Set<Integer> TEMPORARY_STATUSES = Set.of(408, 429, 500, 502, 503, 504);
    private static final Set<Integer> WRONG_REGION_STATUSES = Set.of(301, 307, 400, 403);
    private static final Pattern ERROR_CODE = Pattern.compile("<Code>(\\w{1,64})</Code>");
    private static final Pattern REGION = Pattern.compile("[\\w-]{1,64}");

    /** AWS and Garage have an element for it. Some stores name the region only in the message. */
    private static final Pattern EXPECTED_REGION =
            Pattern.compile("(?:<Region>|is wrong; expecting (?:'|&#39;|&apos;))([\\w-]{1,64})");

    /**
     * The limits on waiting.
     *
     * @param timeout for a response, and for a download that makes no progress
     * @param backoff the pause before each retry
     */
    public record Timing(Duration timeout, List<Duration> backoff) {
        public static final Timing DEFAULT = new Timing(
                Duration.ofSeconds(30), List.of(Duration.ofMillis(250), Duration.ofSeconds(1), Duration.ofSeconds(4)));
    }

    /** The bucket does not exist. */
    public static final class MissingBucketException extends IOException {
        private static final long serialVersionUID = 1L;

        private MissingBucketException(S3Location location) {
            super("bucket " + location.bucket() + " does not exist at " + location.endpoint()
                    + "; create it, or correct the location of the store");
        }
    }

    /** An error response. It has only the error code, because the rest of the body can repeat parts of the credentials. */
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        private final int status;
        private final String code;

        private RefusedException(String request, int status, String code) {
            super(request + " with status " + status + (code.isEmpty() ? "" : " (" + code + ")"));
            this.status = status;
            this.code = code;
        }

        public boolean isNotFound() {
            return status == 404;
        }

        private boolean isTemporary() {
            return TEMPORARY_STATUSES.contains(status) || code.equals("RequestTimeout");
        }
    }

    private final S3Signature signature;
    private final HttpClient http;
    private final Clock clock;
    private final Timing timing;
    private volatile S3Location location;

    /** @throws IOException if the settings are incomplete */
    public S3Client(BackupStore store, Clock clock, Timing timing) throws IOException {
        String keyId = store.accessKeyId();
        String secret = store.secretAccessKey();
        if (keyId == null || secret == null) {
            throw new IOException("the store has no credentials");
        }
        // The HTTP client would quote an invalid header, and with it the key id, in an exception.
        if (!(keyId + Objects.requireNonNullElse(store.region(), "")).matches("\\p{Graph}+")) {
            throw new IOException(
                    "the access key id or the region of the store contains a space or a special character");
        }
        this.location = S3Location.of(store);
        this.signature = new S3Signature(keyId, secret);
        this.clock = clock;
        this.timing = timing;
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        String ca = store.ca();
        this.http = (ca == null ? client : client.sslContext(trusting(ca))).build();
    }

    private static SSLContext trusting(String pem) throws IOException {
        try {
            KeyStore anchors = KeyStore.getInstance(KeyStore.getDefaultType());
            anchors.load(null, null);
            for (Certificate certificate : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))) {
                anchors.setCertificateEntry("ca-" + anchors.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(anchors);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA certificate of the store is not valid PEM", e);
        }
    }

    /**
     * Lists at most one object, and returns the region with which that succeeded. A listing needs no further
     * permission, and unlike HEAD its errors have a body.
     *
     * @param prefix a prefix that the credentials may list; characters that need no encoding, and slashes
     */
    public String probe(String prefix) throws IOException {
        send("GET", "?list-type=2&max-keys=1&prefix=" + prefix.replace("/", "%2F"), S3Body.NONE);
        return location.region();
    }

    /**
     * @param path relative to the bucket, with its query encoded and sorted by name
     * @throws MissingBucketException if the bucket does not exist
     * @throws RefusedException for any other status but 2xx
     */
    public HttpResponse<byte[]> send(String method, String path, S3Body body) throws IOException {
        return withRetries(method, path, body, null);
    }

    /** Writes an object to a file, which is replaced. */
    public void download(String path, Path target) throws IOException {
        withRetries("GET", path, S3Body.NONE, target);
    }

    private HttpResponse<byte[]> withRetries(String method, String path, S3Body body, @Nullable Path target)
            throws IOException {
        try {
            for (Duration pause : timing.backoff()) {
                try {
                    return attempt(method, path, body, target);
                } catch (IOException e) {
                    if (e instanceof MissingBucketException
                            || (e instanceof RefusedException refused && !refused.isTemporary())) {
                        throw e;
                    }
                    log.debug("retrying a request to the backup store method={}", method, e);
                }
                Thread.sleep(pause);
            }
            return attempt(method, path, body, target);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + location.url(), e);
        }
    }

    private HttpResponse<byte[]> attempt(String method, String path, S3Body body, @Nullable Path target)
            throws IOException, InterruptedException {
        S3Location asked = location;
        HttpResponse<byte[]> response = exchange(asked, method, path, body, target);
        S3Location actual = expectedRegion(response).map(asked::in).orElse(asked);
        if (!actual.equals(asked)) {
            location = actual;
            response = exchange(actual, method, path, body, target);
        }
        if (response.statusCode() / 100 == 2) {
            return response;
        }
        String code = firstGroup(ERROR_CODE, response).orElse("");
        if (code.equals("NoSuchBucket")) {
            throw new MissingBucketException(actual);
        }
        throw new RefusedException(actual.url() + " refused a " + method + " request", response.statusCode(), code);
    }

    /** The region that a redirect or a refusal names. */
    private static Optional<String> expectedRegion(HttpResponse<byte[]> response) {
        if (!WRONG_REGION_STATUSES.contains(response.statusCode())) {
            return Optional.empty();
        }
        return response.headers()
                .firstValue("x-amz-bucket-region")
                .filter(REGION.asMatchPredicate())
                .or(() -> firstGroup(EXPECTED_REGION, response));
    }

    private static Optional<String> firstGroup(Pattern pattern, HttpResponse<byte[]> response) {
        Matcher found = pattern.matcher(new String(response.body(), StandardCharsets.UTF_8));
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    private HttpResponse<byte[]> exchange(S3Location at, String method, String path, S3Body body, @Nullable Path target)
            throws IOException, InterruptedException {
        URI uri = URI.create(at.url() + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).method(method, body.content());
        signature.headers(at.region(), method, uri, body, clock.instant()).forEach(request::header);
        if (target != null) {
            Files.deleteIfExists(target);
        }
        return await(
                http.sendAsync(
                        request.build(),
                        head -> target != null && head.statusCode() == 200
                                ? BodySubscribers.mapping(BodySubscribers.ofFile(target), file -> new byte[0])
                                : BodySubscribers.ofByteArray()),
                timing.timeout().plusSeconds(body.content().contentLength() / MIN_BYTES_PER_SECOND),
                target);
    }

    /** Unlike the timeout of a request, this one includes the body. It restarts while {@code target} grows. */
    private <T> T await(CompletableFuture<T> response, Duration timeout, @Nullable Path target)
            throws IOException, InterruptedException {
        try {
            for (long received = 0; ; ) {
                try {
                    return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    long size = target == null ? 0 : target.toFile().length();
                    if (size == received) {
                        throw new IOException(
                                location.url() + " did not respond within " + timeout.toSeconds() + " s", e);
                    }
                    received = size;
                }
            }
        } catch (ExecutionException e) {
            throw new IOException("cannot reach " + location.url() + ": " + e.getCause(), e);
        } finally {
            response.cancel(true);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
